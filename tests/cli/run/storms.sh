#!/usr/bin/env bash
# storms.sh CONCLAVE: what is an election storm, and what is not.
source "$(dirname "$0")/../../library"
export CONCLAVE_SCENARIOS=$root/scenarios
cp "$root"/tests/data/summary/*.yaml "$work"
cd "$work"
storms() { # COMPARISON ARGUMENT…
    ends_with 0,1 run "${@:2}" --json
    holds "j ->> '\$.metrics.storms' $1 AND j ->> '\$.metrics.storms' = json_array_length(j, '\$.storms')"
}
calm=(quickstart --set 'faults=[]' --set 'expect=[]')

# ---- Terms that race, or a leader that keeps changing ----
storms '= 1' latency-only.yaml --seed 5
is 'storms[0].rounds' 388 && is 'storms[0].won' 1 && is metrics.election_rounds 388 && is metrics.elections 1
holds "j ->> '\$.storms[0].begin_ns' BETWEEN 60e9 AND 61e9 AND j ->> '\$.storms[0].end_ns' BETWEEN 119e9 AND 121e9"
storms '> 0' fixed-timeouts --variant fixed
storms '> 0' removed-server --variant unprotected
storms '> 0' mongodb-micro-partitions --variant plain
storms '> 0' mongodb-six-hours --variant 'always the primary'
# A delay is no disconnection, although it leaves no usable leader.
storms '= 1' "${calm[@]}" --set 'faults=[{at: 2s, for: 20s, latency: 2s}]'

# ---- No storms ----
storms '= 0' mongodb-micro-partitions --variant pre-vote
for scenario in quickstart rolling-restart raft-figure-16 kubernetes-controller-manager distributed-lock; do
    storms '= 0' $scenario
done
# An isolated node disturbs nobody, and without a quorum nobody could win.
storms '= 0' "${calm[@]}" --set 'faults=[{at: 2s, isolate: follower}]'
storms '= 0' "${calm[@]}" --set 'faults=[{at: 2s, crash: [n1, n2, n3]}]'
storms '= 0' "${calm[@]}" --set 'faults=[{at: 2s, for: 20s, loss: 100%}]'
# The failover after an ordered crash is none, nor is the return of Bully's highest node.
for algorithm in raft bully; do
    storms '= 0' "${calm[@]}" --set algorithm=$algorithm --set duration=100s --set 'faults=[{every: 4s, for: 2s, crash: leader}]'
    holds "j ->> '\$.metrics.elections' > 20"
done
ends_with 0 list algorithms --json
for algorithm in $(query "SELECT value ->> 'name' FROM answer, json_each(j, '\$.algorithms')" | grep -vxE 'libraft|etcd_raft'); do
    for nodes in 3 30; do
        echo "{algorithm: $algorithm, cluster: {nodes: $nodes}, duration: 20s}" >calm.yaml
        storms '= 0' calm.yaml
    done
done

# ---- The database, hunt and describe ----
ends_with 0 run latency-only.yaml --seed 5 --db runs.db
[ "$(sqlite3 runs.db 'SELECT number, rounds, won FROM conclave_storm')" = '1|388|1' ] || fail "conclave_storm is wrong"
[ "$(sqlite3 runs.db 'SELECT sum(rounds - 1) = (SELECT count(*) FROM conclave_round) FROM election')" = 1 ] || fail "conclave_round is wrong"
ends_with 0 hunt storm.yaml --runs 3 --for 'storms > 0' && says '3 of 3 runs'
ends_with 1 hunt storm.yaml --runs 3 --for 'elections > 20' && says "--for 'storms > 0'"
ends_with 1 hunt quickstart --runs 3 --for 'elections > 20' && omits 'election storm' 'storms > 0'
echo '{algorithm: bully, duration: 2m, cluster: {nodes: 4}, network: {latency: 1ms..3ms, loss: 3%}}' >lossy.yaml
ends_with 1 hunt lossy.yaml --runs 1 --for 'storms > 0' && says 'does not count' "--for 'false_failovers > 0'"
ends_with 1 hunt lossy.yaml --runs 1 --for 'storms > 0' --set network.loss=0% && omits 'false_failovers'
ends_with 0 describe storm && says 'ten or more election rounds'

# ---- Writes resume after a storm in which more leaders committed nothing than a log has room for ----
cat >long-storm.yaml <<END
system: consul
consul: {raft_multiplier: 1}
cluster: {nodes: 3}
duration: 4m
workload: {interval: 1s, guard: auto}
faults: [{at: 10s, for: 3m, latency: 300ms..600ms}]
expect: [elections > 30, write_outage.max < 200s, lost_writes == 0]
END
ends_with 0 run long-storm.yaml --runs 5
sed -i '/^consul/d; s/consul/kafka/; s/^faults.*/faults: [{when: any leads, for: 500ms, crash: it}]/' long-storm.yaml
ends_with 0 run long-storm.yaml --runs 5 --set duration=3m --set settle=1m
