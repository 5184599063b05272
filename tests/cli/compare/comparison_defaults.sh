#!/usr/bin/env bash
# comparison_defaults.sh CONCLAVE: the defaults of a comparison do not mislead, and what users try first works.
source "$(dirname "$0")/../../library"
export LC_ALL=C.UTF-8
unset COLUMNS
cd "$work"

echo '{algorithm: raft, failure_timeout: 1s, cluster: {nodes: 3}, duration: 15s}' >calm.yaml
crash=(--set 'faults=[{at: 5s..6s, crash: leader}]')
hash_of() { ends_with 0 run "$@" --json && json trace_hash; }

# ---- Tables ----
# Raft starts more slowly than Bully, and that is no downtime.
ends_with 0 sweep calm.yaml --vary algorithm=raft,bully --runs 5
omits availability
matches '^  variant +downtime ' '^  raft +0 s ' '^  bully +0 s '

# The guards are named if they differ, and only then.
pause=(calm.yaml --set 'faults=[{at: 5s, for: 5s, isolate: leader}]' --vary 'algorithm=raft,bully' --runs 2 --replace --db guard.db)
ends_with 0 sweep "${pause[@]}"
says 'To make it safer, sweep again with --set workload.guard=fencing --replace.'
ends_with 0 plot guard.db -o guard.gp
says 'quorum for Raft'
ends_with 0 sweep "${pause[@]}" --set workload.guard=none
omits 'guard. differs'

# Several variants pass. If none is chosen, a line says why. Their order does not matter.
passing=(calm.yaml "${crash[@]}" --set 'objectives=[downtime.total < 9s]' --runs 30 --replace --db order.db)
for order in 1s,300ms 300ms,1s; do
    ends_with 0 sweep "${passing[@]}" --vary failure_timeout=$order
    says 'nothing disturbed raft, even at 300 ms'
done
# The file's own timeout is not recommended for its speed, either.
ends_with 0 sweep "${passing[@]}" --vary failure_timeout=3s,1s
says 'nothing disturbed raft, even at 1 s'
# Nor does the order count if no variant has the file's timeout.
ends_with 0 sweep "${passing[@]}" --vary failure_timeout=300ms,2s
says 'nothing disturbed raft, even at 300 ms'
ends_with 0 compare order.db --baseline failure_timeout=300ms
says 'nothing disturbed raft, even at 300 ms'

# A curve without a winner and without a failure begins with its table, and has one line after it.
for values in network.latency=1ms,2ms,3ms failure_timeout=1000ms,1010ms,1020ms; do
    ends_with 0 sweep calm.yaml "${crash[@]}" --vary "$values" --runs 4 --replace --db curve.db
    ends_with 0 compare curve.db && omits lost_time
    matches '^No choice: ' && omits '\*'
done

# ---- Curves in several panels have one key ----
ends_with 0 sweep calm.yaml "${crash[@]}" --vary cluster.nodes=3..4 --vary raft.heartbeat_interval=100ms,200ms --runs 2 --db two.db
[ "$(sqlite3 two.db 'SELECT group_concat(DISTINCT nodes) FROM run')" = 3,4 ] || fail "3..4 are not two sizes"
ends_with 0 plot two.db --kind sensitivity --x cluster.nodes --metric downtime.total --metric leader_changes -o two.gp
[ "$(grep -c '^set label ".*100.*ms"' two.gp)" = 1 ] || fail "not one key" two.gp
inside two.gp matches '^set label ".*heartbeat.interval.*" .* left '

# ---- Sections of other algorithms ----
echo '{algorithm: raft, cluster: {nodes: 3}, duration: 1s, raft: {pre_vote: true}, lease: {lease_duration: 20s}}' >both.yaml
ends_with 0 check both.yaml --strict
says 'note: these options have no effect'
ends_with 0 run both.yaml --set algorithm=lease
omits 'no effect'
refuses 'these are options of `lease`' check calm.yaml --set raft.pre_vote=true --set lease.lease_duration=20s

# ---- Guesses ----
# `between` is both directions, also for `shrink`.
for kind in block hold; do
    ends_with 0 run calm.yaml --set "faults=[{at: 5s, for: 5s, $kind: {between: [leader, all]}}]" --db "$kind.db"
    ends_with 0 run calm.yaml --set "faults=[{at: 5s, for: 5s, $kind: {from: leader, to: all}}, {at: 5s, for: 5s, $kind: {from: all, to: leader}}]" --db "$kind.db"
    [ "$(sqlite3 "$kind.db" 'SELECT count(*), count(DISTINCT decided_ns), count(DISTINCT messages) FROM election WHERE number = 2')" = '2|1|1' ] \
        || fail "$kind between two ends differs from both directions"
    [ "$(sqlite3 "$kind.db" 'SELECT count(DISTINCT messages) FROM run')" = 1 ] || fail "$kind between two ends lets messages pass"
done
in_full 0 run calm.yaml --set 'faults=[{at: 5s, for: 5s, block: {between: [n1, n2]}}]'
omits 'one way'
ends_with 0,1 shrink calm.yaml --set 'faults=[{at: 5s, for: 5s, block: {between: [leader, all]}}]' --for 'leader_changes > 0' -o small.yaml
ends_with 0 check small.yaml
refuses 'both `between` and `from`' check calm.yaml --set 'faults=[{at: 1s, block: {between: [n1, n2], from: n1}}]'
refuses '`block` needs `to`' check calm.yaml --set 'faults=[{at: 1s, block: {from: n1}}]'

# A range of times stays one value, and a range of numbers has a limit.
ends_with 0 sweep calm.yaml --vary raft.election_timeout=1s..2s,2s..3s --runs 1 --db range.db
[ "$(sqlite3 range.db 'SELECT count(*) FROM run')" = 2 ] || fail "a range of times was expanded"
refuses 'list the values' sweep calm.yaml --vary cluster.nodes=1..18446744073709551615
refuses 'has the value 4 twice' sweep calm.yaml --vary cluster.nodes=3..5,4

for word in primary master; do
    [ "$(hash_of calm.yaml --set "faults=[{at: 5s, crash: $word}]")" = "$(hash_of calm.yaml --set 'faults=[{at: 5s, crash: leader}]')" ] \
        || fail "$word is not the leader"
done
ends_with 0 run calm.yaml --set 'cluster.regions={primary: [n1, n2], other: [n3]}' --set 'faults=[{at: 5s, crash: primary}]' --json
is 'faults[0].target' 'n1 n2'
ends_with 0 check calm.yaml --set 'faults=[{when: primary votes, for: 1s, pause: it}]'

ends_with 0 sweep calm.yaml "${crash[@]}" --runs 2 --metric split_votes --db metric.db
matches ' failed rounds +95 % interval'
refuses 'unknown metric' sweep calm.yaml --metric downtim --db never.db
[ ! -e never.db ] || fail "a wrong metric has cost the runs"

# ---- The list of scenarios ----
mkdir scenarios
for i in {10..39}; do cp calm.yaml "scenarios/mine$i.yaml"; done
ends_with 0 list scenarios
matches '^  mine10 +\(yours\)' '^  quickstart ' '21 of them yours'
omits 'has errors'
[ "$(wc -l <out)" -le 25 ] || fail "more than 25 lines"
