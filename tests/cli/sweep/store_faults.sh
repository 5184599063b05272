#!/usr/bin/env bash
# store_faults.sh CONCLAVE: a comparison can contain the loss of the store, which some variants lack.
source "$(dirname "$0")/../../library"
needs sqlite3
cd "$work"
printf '%s\n' 'algorithm: raft' 'failure_timeout: 1s' 'cluster: {nodes: 3}' 'duration: 20s' 'runs: 3' 'workload: {guard: fencing}' \
    'expect: [split_brain == 0]' >base.yaml
with() { { cat base.yaml && echo faults: && printf '  - %s\n' "$@"; } >s.yaml; }
both() { ends_with "$1" sweep s.yaml --vary algorithm=raft,lease --replace --strict "${@:2}"; }
of_raft() { sqlite3 s.db "SELECT sum(value) FROM metric JOIN run ON id = run_id WHERE algorithm = 'raft' AND name = '$1'"; }

# ---- Raft ignores the store, and that is no miss ----
for fault in 'crash: store' 'pause: store_leader' 'partition: [store]' 'partition: [[store], [all]]' 'block: {from: leader, to: store}'; do
    with "{at: 5s, for: 4s, $fault}"
    both 0 && omits 'not fully tested' 'NOT TESTED'
    [ "$(of_raft missed_faults) $(of_raft elections)" = '0.0 0.0' ] || fail "Raft has noticed $fault"
done
ends_with 0 replay s.db "$(sqlite3 s.db 'SELECT min(id) FROM run')"
ends_with 0 compare s.db --strict
with '{every: 5s, for: 1s, pause: store}' && both 0 --set 'hiccups=[{pause: store, every: 3s, for: 10ms}]'
with '{at: 5s, for: 4s, crash: cloud}' && both 0 --set 'cluster.regions={here: [n1, n2, n3], cloud: [store]}'

# ---- It ignores only that target ----
with '{at: 5s, for: 4s, crash: [store, leader]}' && both 0
[ "$(of_raft elections)" = 3.0 ] || fail 'the leader of Raft has not crashed'
with '{at: 5s, for: 4s, crash: store}' '{at: 10s, for: 4s, crash: n1}' '{at: 11s, for: 1s, pause: n1}' && both 1 # n1 is down

# ---- A printed command repeats a run without the other variants ----
with '{at: 5s, for: 4s, crash: [store, leader]}' && both 1 --set 'expect=[elections == 0]' --junit s.xml
inside s.xml says 'ignore_store=true'
ends_with 1 run s.yaml --set ignore_store=true --set 'expect=[elections == 0]'
refuses '`raft` has no store' run s.yaml --set ignore_store=false
ends_with 0 shrink s.yaml --set ignore_store=true --set 'expect=[elections == 0]' --seed 1 -o small.yaml

# ---- A row in which only the store fails has no star ----
with '{name: store, at: 5s, for: 4s, crash: store}' '{name: both, at: 5s, for: 4s, crash: [store, leader]}'
both 0 --each-fault --runs 10 --json
holds "(SELECT group_concat(value ->> 'variant') FROM json_each(j, '\$.variants') WHERE value ->> 'star') = 'both, algorithm=raft'"
both 0 --each-fault --set 'expect=[failover_time.max < 1m]'
with '{at: 5s, for: 4s, crash: store}' && both 0 --runs 10 --json
is no_choice untested

# ---- The store can be that of a variant of the file, or of another file ----
with '{at: 5s, for: 4s, crash: store}'
sed s/raft/lease/ s.yaml >lease.yaml && sed s/raft/bully/ s.yaml >bully.yaml
ends_with 0 sweep s.yaml lease.yaml --db files.db
echo 'variants: [{name: raft}, {name: lease, set: {algorithm: lease}}]' | cat s.yaml - >named.yaml
for command in check run sweep; do ends_with 0 $command named.yaml --strict; done
ends_with 0 shrink named.yaml --variant raft --set 'faults.0.crash=[store, leader]' --for 'elections > 0' --seed 1

# ---- Without any store, it stays an error ----
refuses '`raft` has no store' run s.yaml
refuses '`raft` has no store' sweep s.yaml --vary algorithm=raft,bully --each-fault --db none.db
refuses '`raft` has no store' sweep s.yaml bully.yaml --db none.db
refuses '`raft` has no store' sweep named.yaml --set algorithm=raft --db none.db
with '{at: 5s, for: 4s, crash: cloud}'
ends_with 1 sweep s.yaml --vary cluster.nodes=3,4 --set 'cluster.regions={here: [n1, n2, n3], cloud: [store]}' --db none.db
echo 'variants without a store ignore it'
