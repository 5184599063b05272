#!/usr/bin/env bash
# model.sh CONCLAVE: `check` says what a file means; the store has a place, and recurring faults have a start and an end.
source "$(dirname "$0")/../../library"
export LC_ALL=C.UTF-8
cd "$work"

cat >wan.yaml <<'END'
duration: 10m
settle: 30s
cluster: {nodes: 5, regions: {eu: [n1, n2], us: [n3, n4], ap: [n5]}}
algorithm: lease
failure_timeout: 5s
network: {latency: 1ms..3ms, links: [{between: [eu, us], latency: 40ms..60ms}, {from: eu, to: ap, latency: 90ms}]}
faults:
  - {every: 60s..120s, for: 1s..6s, pause: leader}
  - {at: 5m, for: 45s, partition: [eu, [us, ap]]}
  - {at: 595s, for: 1m, isolate: eu, direction: in}
END
printf 'duration: 1m\ncluster: {nodes: 3}\nalgorithm: raft\n' >calm.yaml

# The model has the effective values, both directions of a link, every group, and what the end cuts short.
ends_with 0 check wan.yaml
says 'wan.yaml: Lease, 5 nodes, 10 min, then 30 s without faults' 'in no region: the store s1' 'renew_deadline 3 s' \
    '(from failure_timeout 5 s)' '91..93 ms (90 ms there, 1..3 ms back)' '2 groups for 45 s: n1 n2 | n3 n4 n5 with the store s1' \
    'n1 n2 are isolated from all nodes and each other (incoming messages are dropped, outgoing ones arrive) for 5 s, not 60 s'
matches 'inside a region, and to the store +2\.\.6 ms' 'eu - us +80\.\.120 ms' 'us - ap +2\.\.6 ms' \
    'about 6 times, every 60\.\.120 s until 10 min:? +the leader pauses for 1\.\.6 s'
inside out omits '^.{101}'
ends_with 0 check wan.yaml --quiet
omits .
ends_with 0 check wan.yaml --json
is good 1

# A system has its own names, and long lists are cut.
printf 'duration: 1m\ncluster: {nodes: 100}\nsystem: etcd 3.4\nfaults: [%s]\n' "$(printf '{at: %ds, crash: n1},' {1..10})" >etcd.yaml
ends_with 0 check etcd.yaml
says 'n1..n100' 'election-timeout 1 s' 'pre-vote false' 'and 2 more'
ends_with 0 check wan.yaml --set 'cluster.regions={eu: n1, us: n2, ap: n3, sa: n4, af: n5}'
matches 'shortest of 10: .* 2\.\.6 ms' 'longest: eu - us +80\.\.120 ms'

# Every kind of fault has a sentence without a gap.
for kind in $("$conclave" list faults --json | grep -oP '"name": ?"\K[a-z_]+'); do
    example=$("$conclave" describe "$kind" | sed -n 's/^Example: - //p')
    ends_with 0 check calm.yaml --set 'cluster={nodes: 5, spares: 1}' --set "faults=[$example]"
    inside out matches '^  faults +once, at [0-9.]+ s +[^ ]'
    inside out omits '[][{}]' 'no node'
done

# The report has the same text.
ends_with 0 run wan.yaml --db wan.db --quiet
ends_with 0 report wan.db -o wan.html
inside wan.html says '2 groups for 45 s: n1 n2 | n3 n4 n5 with the store s1'

# `store` gives the services a place, and selects nothing for an algorithm without them.
placed=(wan.yaml --set 'cluster.regions={eu: [n1, n2], us: [n3, n4, store], ap: [n5], witness: [store]}')
ends_with 0 check "${placed[@]}"
says 'us: n3 n4 and the store s1' '2 groups for 45 s: n1 n2 | n3 n4 n5 and the store s1' 'warning: `store` selects no node in `witness`'
ends_with 0 check "${placed[@]}" --set lease.store=replicated
says 'us: n3 n4 and the store nodes s1 s3' 'witness: the store node s2'
ends_with 0 run "${placed[@]}" --set algorithm=raft
omits warning:
for algorithm in raft lease; do
    ends_with 0 run calm.yaml --set algorithm=$algorithm --set 'faults=[{at: 5s, for: 30s, partition: [[n1, store], [n2, n3]]}]'
    omits warning:
done
refuses '`raft` has no store' check calm.yaml --set 'faults=[{at: 5s, crash: store}]'
refuses '`raft` has no store' check calm.yaml --set 'faults=[{at: 5s, partition: [store, [n1, n2]]}]'
ends_with 0 check calm.yaml --set 'cluster.regions={store: [n1]}' --set 'faults=[{at: 5s, for: 1s, crash: store}]'
says 'n1 crashes for 1 s'

# `at` is the first occurrence, and none begins at `until`.
begins() { "$conclave" run calm.yaml --set "faults=[$1]" --all | awk '$3 == "fault:" { printf "%d ", $1 }'; }
[ "$(begins '{every: 5s, at: 12s, until: 27s, for: 1s, pause: n1}')" = '12 17 22 ' ] || fail "every: wrong times"
[ "$(begins '{every: 5s, until: 11s, for: 1s, pause: n1}')" = '5 10 ' ] || fail "until: wrong times"
[ "$(begins '{every: 10s, for: 1s, crash: n1}, {when: n1 starts, at: 15s, until: 40s, for: 1ms, pause: n2}')" = \
    '10 20 21 30 31 40 50 ' ] || fail "when: wrong times"
ends_with 0 check calm.yaml --set 'faults=[{every: 5s, at: 12s, until: 27s, for: 1s, pause: n1}]'
says '3 times, every 5 s from 12 s until 27 s'
refuses '`until` needs `every` or `when`' check calm.yaml --set 'faults=[{at: 5s, until: 9s, pause: n1}]'
refuses '`until` must be later than `at`' check calm.yaml --set 'faults=[{every: 1s, at: 20s, until: 9s, pause: n1}]'
refuses 'takes one time' check calm.yaml --set 'faults=[{when: any leads, at: 1s..2s, pause: it}]'
refuses 'after the end of the run' check calm.yaml --set 'faults=[{every: 1s, at: 2m, pause: n1}]'
ends_with 1 check calm.yaml --strict --set 'faults=[{every: 20s, until: 9s, for: 1s, pause: n1}]'
says '`every` must be shorter than `until`'

# Each usual misreading has a note with the line to write. None fails --strict, and the corrected line has none.
noted() { # TEXT WRONG RIGHT OPTION…
    ends_with 0 check calm.yaml --strict "${@:4}" --set "$2"
    says "$1"
    ends_with 0 check calm.yaml --strict "${@:4}" --set "$3"
    omits 'note:'
}
regions=(--set 'cluster.regions={a: [n1, n2], b: n3}')
both='network.links=[{between: [a, b], latency: 9ms}]'
noted 'write `between: [a, b]`' 'network.links=[{from: a, to: b, latency: 9ms}]' \
    'network.links=[{from: a, to: b, latency: 9ms}, {from: b, to: a, latency: 7ms}]' "${regions[@]}"
noted 'no link sets a latency' 'network.latency=1ms' "$both" "${regions[@]}"
noted 'write `partition: [[n1, n2]]`' 'faults=[{at: 5s, partition: [n1, n2]}]' 'faults=[{at: 5s, partition: [n1, n2, n3]}]'
noted 'write `duration: 66s`' 'faults=[{at: 55s, for: 10s, pause: n1}]' 'faults=[{at: 55s, for: 10s, pause: leader}]'
noted 'write `duration: 65s`' 'faults=[{at: 55s, for: 10s, pause: n1}]' 'faults=[{at: 45s..55s, for: 10s, pause: n1}]' --set settle=10s
noted 'test `false_failovers`' 'faults=[{at: 5s, for: 1s, pause: leader}]' \
    'faults=[{at: 5s, for: 1s, isolate: follower}]' --set 'expect=[spurious_elections == 0]'
ends_with 0 check calm.yaml --set 'faults=[{at: 5s, load: leader, to: 90%}]'
says 'for a blocked thread write `pause`' '`hold: {from: all, to: leader}`' 'becomes 90 %'

# The lines that the notes propose are valid.
ends_with 0 check calm.yaml --set 'faults=[{at: 5s, for: 1s, hold: {from: all, to: leader}}]'
for algorithm in invitation patroni vrrp zookeeper_recipe; do # the seed draws their phase
    ends_with 0 check calm.yaml --strict --set 'faults=[{at: 10s, crash: leader}]' --set algorithm="$algorithm"
    omits 'write `at: 10s..'
done
noted 'write `duration: 131s`' 'faults=[{at: 50s, for: 20s, rolling_restart: all}]' 'faults=[{at: 5s, for: 5s, rolling_restart: all}]'
ends_with 0 check calm.yaml --set cluster.nodes=200 --set "faults=[{at: 5s, partition: [$(printf 'n%d,' {101..126})]}]"
says 'double the brackets'

# The model says only what will happen.
modelled() { # FAULTS TEXT OPTION…
    ends_with 0 check calm.yaml --set cluster.nodes=5 "${@:3}" --set "faults=[$1]"
    inside out says "$2"
}
modelled '{at: 5s, for: 1s, partition: [majority, minority]}' '2 groups for 1 s'
modelled '{at: 5s, for: 1s, partition: [[leader]]}' 'the leader | the rest with the store s1' --set algorithm=lease
modelled '{at: 5s, for: 1s, partition: [[leader, n1], [n2, n3, n4]]}' '2 groups for 1 s: the leader and n1 | n2 n3 n4 with the store s1' --set algorithm=lease
modelled '{at: 5s, for: 1s, partition: [all, store]}' '2 groups for 1 s: all members | the store s1' --set algorithm=lease
modelled '{at: 5s, for: 1s, partition: [[leader, store], follower]}' 'No errors.'
modelled '{at: 5s, for: 1s, partition: [n1, [n2, n3]]}' 'n1 | n2 n3 | the spares n4 n5' --set 'cluster={nodes: 3, spares: 2}'
modelled '{at: 30s, for: 10s, rolling_restart: all}' 'each down for 10 s; cut short after 30 s of 90 s'
modelled '{at: 55s, for: 10s, pause: leader}' 'the run goes on'
modelled '{at: 55s, for: 1h, pause: leader}' 'until the run ends'
modelled '{at: 5s, crash: n1}' 'down until the end'
modelled '{at: 5s, crash: n1}, {at: 9s, restart: n1}' 'down until a `restart` or `settle`' --set settle=9s
modelled '{at: 5s, for: 1s, crash: c}' '`crash` has no target' --set 'cluster.regions={a: [n1, n2, n3, n4, n5], c: store}'
modelled '{at: 5s, clock_jump: n1, by: -2s}' 'jumps by -2 s'
modelled '' 'TCP; no packet loss' --set network.transport=tcp
modelled '' 'in the direction from n1 to n2, 5 % are lost' --set 'network.links=[{from: n1, to: n2, loss: 5%}]'
modelled '' 'TCP; no packet loss, except:' --set network.transport=tcp --set 'network.links=[{from: n1, to: n2, loss: 5%}]'

# The summary names what its figures include.
in_full 0 run calm.yaml --set raft.election_timeout=1s..2s --set 'hiccups=[{pause: all, every: 10s, for: 100ms}]' \
    --set 'faults=[{at: 30s, for: 5s, crash: leader}]' --db stalls.db
matches 'downtime .* in 1 outage and [0-9]+ stalls'
ends_with 0 report stalls.db -o stalls.html
inside stalls.html says 'in 1 outage and some stalls'
in_full 0 run calm.yaml --set algorithm=bully --set 'faults=[{at: 30s, for: 5s, crash: leader}]'
matches 'split brain +none; handover overlaps took [0-9.]+ ms'
overlaps=$(grep -o 'handover overlaps took [0-9.]* ms' out)
ends_with 0 sweep calm.yaml --set algorithm=bully --set 'faults=[{at: 30s, for: 5s, crash: leader}]' --seed 1 --db handover.db --json
says "$overlaps"
ends_with 0 compare handover.db --metric effective_split_brain_time
says 'handover' && omits 'split-brain time'

# The page of an algorithm fits on a screen, and --all has the rest.
for algorithm in $("$conclave" list algorithms --json | grep -oP '"name": ?"\K[a-z_]+'); do
    "$conclave" describe "$algorithm" >page 2>/dev/null || continue # not built in
    [ "$(wc -l <page)" -le 60 ] || fail "too long: $algorithm" page
    inside page omits '^.{101}'
done
ends_with 0 describe raft --all
says 'RequestVote' 'source: Raft paper'
ends_with 0 describe network
matches '^  keep_alive: 10s ' '^  links\.between '

# A single lane shows who led, and merges outages without a visible gap. Several lanes do not.
ends_with 0 run calm.yaml --set 'faults=[{at: 20s, for: 25s, isolate: leader}]' --db stale.db --quiet
ends_with 0 plot stale.db --kind lanes --terminal
matches '^ +n[1-3] =+s+$' '^ +n[1-3] +=+$' 'stale leader, 2[45]'
ends_with 0 sweep calm.yaml --vary algorithm=raft,bully --runs 1 --db two.db --quiet
ends_with 0 plot two.db --kind lanes --terminal
omits 'acts as leader'
ends_with 0 run calm.yaml --set cluster.nodes=15 --set 'faults=[{every: 50ms, for: 500ms, pause: leader}]' --db busy.db --quiet
ends_with 0 plot busy.db --kind lanes --terminal
matches '^ *others ' 's in [0-9]+ outages'
[ "$(grep -cE '^ +n[0-9]+ ' out)" = 6 ] || fail "six nodes have a row of their own"

# Without --seed, the plot of storms shows a seed that has one.
storms=(calm.yaml --set 'faults=[{at: 10s, for: 1ms..20s, latency: 500ms}]')
ends_with 0 run "${storms[@]}" --seeds 3..6 --db storms.db --quiet
worst=$(sqlite3 storms.db 'SELECT seed FROM run JOIN conclave_storm ON run_id = run.id ORDER BY rounds DESC, seed LIMIT 1')
[ "$worst" != 3 ] || fail "the test needs another worst seed than the first"
ends_with 0 plot storms.db --kind storm --terminal
says ", seed $worst." 'This seed has the largest storm'
ends_with 0 plot storms.db --kind storm --terminal --seed 3
omits 'largest storm'

# The model shows how a leader's work differs from its role, and no `delay` that was left out.
ends_with 0 check calm.yaml --set 'workload={interval: 1s, warm_up: 2s, wind_down: 3s, guard: none, watchdog: 7s}' \
    --set 'faults=[{when: any leads, while_leading: true, busy: it}]'
says 'warms up for 2 s' 'working for 3 s' 'after 7 s' 'restart after 10 s' 'while that node leads'
omits 'delay:'

# The model shows no default of a setting whose option the scenario sets itself.
ends_with 0 check calm.yaml --set system=etcd --set etcd.election_timeout=8s..9s
says 'heartbeat-interval 100 ms' 'election_timeout 8s..9s'
omits 'election-timeout'

# A store without a region is near to every region, and that can decide a comparison.
echo '{algorithm: raft, duration: 5s, cluster: {nodes: 3, regions: {a: [n1, n2], b: [n3]}}}' >unplaced.yaml
ends_with 0 sweep unplaced.yaml --vary algorithm=raft,lease --runs 1 --db unplaced.db
says 'has the local latency to every region'
