#!/usr/bin/env bash
# regression_changes.sh CONCLAVE: `compare --against` names what differs, leads with the downtime, and repeats the worst run.
source "$(dirname "$0")/../../library"
cd "$work"

changes_are() { # KEY:OLD:NEW…
    local listed
    listed=$(query "SELECT group_concat(format('%s:%s:%s', value ->> 'key', value ->> 'old', value ->> 'new'), ' ')
        FROM answer, json_each(j, '\$.variants[0].changes')")
    [ "$listed" = "$*" ] || fail "the changes are '$listed', not '$*'"
}
against() { ends_with 0,1 compare "$1" --against "$2" --runs 5 "${@:3}" --json; }

cat >old.yaml <<'YAML'
algorithm: raft
cluster: {nodes: 3}
duration: 6s
faults: [{at: 2s..3s, crash: leader}]
YAML
{ cat old.yaml && echo 'raft: {election_timeout: 600ms..1200ms}' && echo 'about: slower'; } >'new one.yaml'

# ---- Two files and two databases give the same answer, and their commands repeat the longest outage ----
ends_with 0 sweep old.yaml --runs 30 --db old.db --quiet
ends_with 0 sweep 'new one.yaml' --runs 30 --db new.db --quiet
worst=$(sqlite3 new.db "SELECT seed FROM run JOIN metric ON run_id = run.id WHERE name = 'downtime.max' ORDER BY value DESC LIMIT 1")
leads_to_worst_run() {
    ends_with 1 compare "$@" --json
    changes_are raft.election_timeout::600ms..1200ms
    ends_with 1 compare "$@"
    matches '^Regression: downtime.max '
    eval "ends_with 0 $(tail -n 1 out | sed 's/^Next: conclave //') --json"
    is seed "$worst"
    holds "j ->> '\$.metrics.\"downtime.max\"' > 0.6"
}
leads_to_worst_run 'new one.yaml' --against old.yaml --runs 30
leads_to_worst_run new.db --against old.db
ends_with 0 compare old.db --against old.db --json && is next '' && is 'variants[0].changes' '[]'

# ---- Keys are those of --set, in the words of the scenario's system ----
against old.yaml 'new one.yaml' --set faults.0.at=1s && changes_are faults.0.at:2s..3s:1s raft.election_timeout:600ms..1200ms:
against old.yaml old.yaml --set 'faults=[]' && changes_are 'faults:[{at: 2s..3s, crash: leader}]:[]'
printf '%s\n' 'system: etcd' 'cluster: {nodes: 3}' 'duration: 6s' >etcd.yaml
against etcd.yaml etcd.yaml --set etcd.election-timeout=2000 && changes_are etcd.election-timeout::2000

# ---- Drawn values are no changes, but a changed file of samples is one ----
{ cat old.yaml && echo 'draw: {network.loss: [0%, 1%, 2%, 3%, 4%]}'; } >drawn.yaml
for seed in 1 2 3; do ends_with 0 sweep drawn.yaml --seeds "$seed" --db "drawn$seed.db" --quiet; done
for seed in 2 3; do ends_with 0,1 compare "drawn$seed.db" --against drawn1.db --json && is 'variants[0].changes' '[]'; done
for milliseconds in 1 9; do
    mkdir "$milliseconds"
    { cat old.yaml && echo 'network: {latency: empirical(rtt.txt)}'; } >"$milliseconds/s.yaml"
    printf '%s\n' "${milliseconds}ms" 10ms >"$milliseconds/rtt.txt"
done
against 9/s.yaml 1/s.yaml && is 'variants[0].changes[0].key' rtt.txt
against 1/s.yaml 1/s.yaml && is 'variants[0].changes' '[]'

# ---- A change of all variants appears once, and that of one variant below its name ----
{ cat old.yaml && echo 'variants: [{name: a}, {name: b, set: {cluster.nodes: 5}}]'; } >variants.yaml
sed 's/nodes: 5/nodes: 7/' variants.yaml >larger.yaml
ends_with 0,1 compare larger.yaml --against variants.yaml --runs 5 --set network.loss=1%
[ "$(grep -Eo '^Changed: [a-z.]*|\[[ab]\] \(' out | tr -d '\n')" = 'Changed: network.loss[a] ([b] (Changed: cluster.nodes' ] \
    || fail 'the changes are in the wrong places'
