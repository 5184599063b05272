#!/usr/bin/env bash
# separated_leaders.sh CONCLAVE: two leaders that a fault keeps apart are split brain, however slow the network is.
source "$(dirname "$0")/../../library"
cd "$work"
cat >slow.yaml <<'END'
algorithm: bully
cluster: {nodes: 5}
failure_timeout: 5s
duration: 5m
network: {latency: 200ms, loss: 10%}
faults: [{at: 60s..70s, crash: leader}]
expect: [split_brain == 0]
END

# A lost announcement leaves two leaders for less than four round trips.
ends_with 0 run slow.yaml --seed 55 --db one.db --set 'expect=[split_brain == 1, effective_split_brain_time < 1.6s]'
[ "$(sqlite3 one.db 'SELECT count(*) FROM conclave_split_brain')" = 1 ] || fail "the database lacks the split brain"

# At any latency, only an overlap of at most a round trip is forgiven.
for latency in 1ms 200ms 100ms..200ms; do
    ends_with 0 run slow.yaml --runs 100 --set network.latency=$latency --db $latency.db --set 'expect=[sometimes: split_brain > 0]'
    one_way=${latency#*..}
    sqlite3 $latency.db >too_long "
        SELECT seed, min(a.end_ns, b.end_ns) - max(a.begin_ns, b.begin_ns) AS overlap_ns
        FROM run JOIN leadership AS a ON a.run_id = id JOIN leadership AS b ON b.run_id = id AND a.node < b.node
        WHERE id NOT IN (SELECT run_id FROM conclave_split_brain) AND overlap_ns > 2.1e6 * ${one_way%ms}"
    [ ! -s too_long ] || fail "with a latency of $latency, these overlaps are forgiven" too_long
done

# A partition ends just after the other side has elected a leader.
ends_with 0 run slow.yaml --set network.loss=0 --set 'faults=[{at: 60s, for: 6s, isolate: leader}]' \
    --set 'expect=[split_brain == 1, effective_split_brain_time < 1.6s]'

# A takeover on a healthy network is no split brain, nor is an overlap that a guard makes harmless.
grep -v failure_timeout slow.yaml >healthy.yaml
for algorithm in bully vrrp; do
    ends_with 0 run healthy.yaml --runs 10 --set algorithm=$algorithm --set 'network={latency: 2ms, loss: 0}' --set faults.0.for=30s \
        --set 'expect=[split_brain == 0, sometimes: effective_split_brain_time > 0]'
done
# Nor is a needless takeover that the master's first answer ends.
ends_with 0 run healthy.yaml --set algorithm=vrrp --set cluster.nodes=2 --set 'network={latency: 2ms, loss: 0}' \
    --set 'steps=[{wait: 59s}, {wait: leader sends Advertisement}, {wait: 300ms}, {for: 2.9s, block: {from: leader, to: all}}]' \
    --set 'faults=[]' --set 'expect=[split_brain == 0, effective_split_brain_time > 0]'
ends_with 0 run slow.yaml --seed 55 --set 'workload={interval: 500ms, guard: fencing}'
ends_with 0 run slow.yaml --runs 20 --set algorithm=raft --set 'faults=[{every: 40s, for: 5s..15s, isolate: leader}]'

# A comparison with runs of the old rule warns.
cat "$root/tests/data/databases/0.10.0/sweep.db" >old.db
ends_with 0 sweep quickstart --vary raft.pre_vote=false,true --vary network.loss=0%,5% --seeds 1..3 --set phases=fixed --db new.db &&
    omits 'split brain by different rules'
ends_with 0 compare new.db --against old.db && says 'split brain by different rules'
ends_with 0 run quickstart --db old.db
ends_with 0 compare old.db && says 'split brain by different rules'
