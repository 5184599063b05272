#!/usr/bin/env bash
# plot_words.sh CONCLAVE: a plot names systems, faults and settings as their users do.
source "$(dirname "$0")/../../library"
cd "$work"

cat >before.yaml <<'YAML'
scenario: Our cluster
system: etcd
cluster: {nodes: 3}
duration: 80s
workload: {interval: 500ms}
faults: [{at: 20s, pause: leader, for: 45s}]
YAML

plots() { # arguments of sweep; the gnuplot program is in plot.gp, and with its caption in `all`
    rm -f runs.db
    ends_with 0 sweep "$@" --runs 2 --quiet --db runs.db
    ends_with 0 plot runs.db --size 1600 -o plot.gp
    cat plot.gp err >all
}

# ---- Two files have their names, one title, and the settings that changed ----
printf 'extends: before.yaml\netcd: {election-timeout: 2000}\n' >after.yaml
plots before.yaml after.yaml
inside all says '"Our cluster' '"before"' '"after"' 'Changed in' election-timeout '2000 ms.'
inside all omits 'after\.yaml' 'Several scenarios'

for name in a b c; do sed 1d before.yaml >$name.yaml; done
plots a.yaml b.yaml c.yaml
inside all says '"No choice: a, b and c tie"' '"a"' '"b"' '"c"'
inside all omits 'a\.yaml'

# ---- Files with different systems have the names of these ----
sed 's/^system: .*/system: consul/; /^etcd:/d' a.yaml >d.yaml
plots a.yaml d.yaml
inside all says '"etcd"' 'etcd 1 s to 1.9 s' '"Consul"' 'Consul 5 s to 10 s'

# ---- Systems have their own spelling, and their words for a leader make no other fault ----
plots before.yaml --vary system=etcd,zookeeper,patroni --set 'faults=[{at: 20s, isolate: leader, for: 45s}]'
inside all says '"ZooKeeper"' 'ZooKeeper up to 10 s' 'quorum for etcd and ZooKeeper; none for Patroni' 'The leader is'
inside all omits zookeeper
ends_with 0 plot runs.db --kind lanes -o plot.gp
inside plot.gp says '"ZooKeeper"'
inside plot.gp omits 'Fast leader election'

# ---- The note on guards names only the setting that decides them ----
plots before.yaml --set system=patroni --set 'faults=[{at: 20s, isolate: leader, for: 45s}]' \
    --vary patroni.failsafe_mode=false,true --vary patroni.synchronous_mode=false,true
inside all says 'quorum for Patroni synchronous mode on; none for Patroni synchronous mode off.'
ends_with 0 sweep before.yaml --set system=patroni --vary patroni.synchronous_mode=false,true --runs 1 --quiet \
    --set 'faults=[{at: 20s, isolate: leader}, {at: 20s, crash: leader}]' --each-fault --db each.db
if installed gnuplot; then # a browser can wrap the headings of the table
    ends_with 0 report each.db -o each.html
    inside each.html says 'patroni.<wbr>synchronous_mode=<wbr>true'
fi

# ---- An axis has the unit of a system's setting, and the kind of a fault ----
plots before.yaml --vary etcd.election-timeout=500,1000,2000
inside all says 'etcd election-timeout (ms)'
plots before.yaml --vary faults.0.for=1s,2s,3s
inside all says '"Pause length"' '"2 s"' 'The leader pauses.'
plots before.yaml --set 'faults=[{at: 9s, pause: n1, for: 1s}, {at: 30s, pause: n2, for: 1s}]' --vary faults.1.for=1s,2s,3s
inside all says 'Length of fault 2' 'n1 pauses for 1 s, then n2 pauses.'

# ---- So have rows, blocks and the key ----
plots before.yaml --vary faults.0.for=1s,2m
inside all matches '[Pp]ause length' '2 min"'
inside all omits 'of fault'
plots before.yaml --vary faults.0.for=1s,2s --vary cluster.nodes=3,5
inside all omits 'of fault'
plots before.yaml --vary faults.0.for=1s,2s --vary cluster.nodes=3,5,7
inside all omits 'of fault'

# ---- A topology is no algorithm ----
printf 'algorithm: echo\ncluster: {nodes: 4}\nduration: 5s\n' >graph.yaml
plots graph.yaml --vary network.topology=ring,line --vary cluster.nodes=4,5
inside all omits '"Ring topology"'
for kind in election-time heatmap; do
    ends_with 0 plot runs.db --kind $kind -o plot.gp
    inside plot.gp omits '"Ring' ' Ring'
done

# ---- In a terminal, numbers do not touch, and the caption explains a cross ----
if installed gnuplot; then
    ends_with 0,1 sweep before.yaml --vary etcd.election-timeout=500,1000,2000 --runs 20 --quiet --db ring.db \
        --set 'objectives=["downtime.p50 < 1ms"]'
    COLUMNS=70 ends_with 0 plot ring.db --terminal
    says '×: the objective fails'
    plots graph.yaml --vary algorithm=raft,bully,lease --set 'faults=[{at: 2s, crash: leader}]'
    for columns in {56..72..2}; do
        COLUMNS=$columns ends_with 0 plot runs.db --terminal --metric downtime.mean --metric election_time.mean
        inside out omits ' ms[0-9]' ' s[0-9]'
    done
fi

# ---- A recurring fault has its limits, and no key; an error budget has its period ----
plots before.yaml --set 'faults=[{every: 10s, until: 35s, for: 1s, pause: leader}]' --set 'objectives=["downtime.total < 1m/2m"]'
inside all says 'every 10 s until 35 s.' '1 min per 2 min'
plots before.yaml --set 'faults=[{every: 10s, at: 1ms, for: 1s, pause: leader}]' --vary network.loss=0%,100%
ends_with 0 plot runs.db --kind downtime --size 1600 -o plot.gp
inside plot.gp says 'fault 1'
inside plot.gp omits 'faults[.]0'
omits 'until 80'

# ---- Drawn settings hide neither the fault nor unequal timeouts ----
cat before.yaml - >drawn.yaml <<<'draw: {network.latency: [2ms]}'
plots drawn.yaml --vary system=etcd,consul
inside all says 'The leader pauses for 45 s.' '(2 ms latency)' 'etcd 1 s to 1.9 s' 'Consul 5 s to 10 s'
cat before.yaml - >drawn.yaml <<<'draw: {faults.0.for: [1s, 2s]}'
plots drawn.yaml --vary system=etcd,consul
inside all omits 'leader pauses'

# ---- The blocks of --each-fault say what their failure does, and the caption does not repeat it ----
cat >each.yaml <<'YAML'
algorithm: raft
cluster: {nodes: 5}
duration: 20s
failure_timeout: 500ms
faults:
  - {at: 2s, crash: [n1, n2, n3], for: 1s..2s}
  - {name: Three ways, at: 6s, partition: [[n1], [n2], [n3, n4, n5]], for: 2s}
  - {name: Flaky, every: 3s, pause: n1, for: 10ms}
  - {name: Flaky, every: 4s, pause: n2, for: 10ms}
YAML
plots each.yaml --each-fault --vary algorithm=raft,bully
inside all says 'Each run has one failure.' '"n1, n2, n3 crash' '"Three ways"' 'Three ways: a partition makes 3 groups (n1 '
inside all omits 'Crash ' '1[.][.]2'

# ---- The second entry of a failure is not a fault of all runs ----
plots each.yaml --each-fault
inside all says 'Each run has one failure: ' 'n2 pauses'
inside all omits 'In all runs'

# ---- The heading of a problem is a phrase ----
plots each.yaml --set 'faults=[{at: 2s, crash: [n1, n2, n3]}]' --vary algorithm=raft,bully
inside all says '"Runs with no recovery"' '"2 of 2"'

# ---- Users' names stay as they are, and two blocks never have the same heading ----
plots each.yaml --set 'faults=[{at: 1s, crash: n1, for: 5s}, {at: 9s, crash: n1, for: 5s}, {at: 15s, crash: n2}]' \
    --each-fault --vary algorithm=raft,bully
ends_with 0 plot runs.db --label raft=R --csv -
[ "$(grep '^"downtime.total",.*,"R",' out | cut -d, -f2 | sort -u | wc -l)" = 3 ] || fail "two blocks have one heading"
says '"n2 crashes"'
plots each.yaml --set 'cluster.regions={asia: [n1, n2, n3], eu: [n4, n5]}' \
    --set 'faults=[{at: 2s, crash: asia, for: 5s}, {at: 12s, crash: leader}]'
inside all says 'asia crashes for 5 s'

# ---- A varied length of hiccups has their kind, and the caption keeps their interval ----
plots each.yaml --set 'faults=[]' --set 'hiccups=[{pause: all, every: 5s, for: 1s}]' --vary hiccups.0.for=1s,2s,3s
inside all says '"Pause length"' '"2 s"' 'Each node pauses, every 5 s.'
