#!/usr/bin/env bash
# fixes_hold.sh CONCLAVE: a fix holds one step away from its scenario, and the advice hides no cost and no risk.
source "$(dirname "$0")/../../library"
cd "$work"

fix_sets() { holds "j -> '\$.cures[0].settings' LIKE '%$1%'"; }
fix_costs() { holds "j ->> '\$.cures[0].cost' LIKE '%$1%'"; }

# The fix of a storm still elects a leader during the fault.
ends_with 0 why latency-storm --json
mapfile -t fix < <(query "SELECT '--set=' || value FROM answer, json_each(j, '\$.changes[0].set')")
ends_with 0 run latency-storm --seeds 5001..5020 "${fix[@]}" --set 'faults.1={at: 70s, for: 20s, crash: leader}' \
    --set 'expect=[storms == 0, downtime.total < 10s]'

echo '{algorithm: raft, raft: {election_timeout: 1s..1.5s, heartbeat_interval: 800ms}, cluster: {nodes: 3}, duration: 2m, network: {loss: 2%}}' >s.yaml
ends_with 0 tune s.yaml --json
fix_sets heartbeat_interval

# Fencing fixes split brain, and a longer lease the false failovers, even if the pauses still cause downtime.
echo '{algorithm: lease, cluster: {nodes: 3}, duration: 20m, workload: {interval: 1s}, faults: [{every: 2m..4m, for: 2s..22s, pause: leader}]}' >s.yaml
ends_with 0 tune s.yaml --json
holds "j ->> 'ruling' = 'choose' AND j -> 'set' LIKE '[\"workload.guard=fencing\",\"lease.lease_duration=30s\",%'"

# The answer does not wait for its table.
first_output tune s.yaml --jobs 1 --budget 10d
omits 'downtime.* per run'

echo '{algorithm: lease, cluster: {nodes: 3}, duration: 5m, faults: [{at: 1m, for: 3m, crash: s1}]}' >s.yaml
ends_with 0 tune s.yaml --json
fix_sets replicated
fix_costs '3 servers'

echo '{system: kubernetes, cluster: {nodes: 2}, duration: 30m, faults: [{every: 5m..8m, for: 20s..45s, crash: store}]}' >s.yaml
ends_with 0 tune s.yaml --json
fix_costs 'split brain'

echo '{system: keepalived, keepalived: {track_script: true, vrrp_script.interval: 6, vrrp_script.fall: 3}, cluster: {nodes: 2}, duration: 1m}' >s.yaml
ends_with 0 tune s.yaml --json
holds "j ->> 'ruling' = 'trade'"

echo '{system: zookeeper, zookeeper: {tickTime: 1000}, cluster: {nodes: 3}, duration: 1m}' >s.yaml
ends_with 0 tune s.yaml --ride-out 10s --json
holds "j -> 'set' LIKE '%syncLimit%' AND j -> 'set' NOT LIKE '%tickTime%'"

# Kept settings come with the option that they lack.
while read -r algorithm option; do
    echo "{algorithm: $algorithm, failure_timeout: 2s, cluster: {nodes: 5}, duration: 20s}" >s.yaml
    ends_with 0 review s.yaml --json
    holds "j ->> '\$.verdicts[0].ruling' = 'keep' AND j -> 'changes' LIKE '%$option%'"
done <<'END'
bully require_majority
raft pre_vote
raft check_quorum
END

echo '{system: kubernetes, cluster: {nodes: 2}, duration: 1m}' >s.yaml
ends_with 0 review s.yaml --json
holds "j -> '\$.changes[0].remains' = '[\"outage\",\"leader_changes\"]'"

echo '{system: patroni, cluster: {nodes: 3}, duration: 5m, faults: [{at: 1m..2m, crash: leader}], objectives: [failover_time.p50 < 25s]}' >s.yaml
ends_with 0 why s.yaml --seed 2 --json
holds "j ->> '\$.changes_tried.metric' = 'downtime.total'"

# A lease that is nearly as long as the scenario must also hold in a longer run.
echo '{algorithm: lease, cluster: {nodes: 5}, duration: 2m, network: {transport: datagram, loss: 30%}}' >s.yaml
ends_with 0 why s.yaml --json
mapfile -t fix < <(query "SELECT '--set=' || value FROM answer, json_each(j, '\$.changes[0].set')")
ends_with 0 run s.yaml --seeds 5001..5040 "${fix[@]}" --set duration=1h --set 'expect=[elections == 0]'
