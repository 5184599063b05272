#!/usr/bin/env bash
# only_regressions.sh CONCLAVE: `compare --against` passes a longer start and a millisecond, and no repair hides false failovers.
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { printf '%s\n' 'cluster: {nodes: 3}' "$@" >s.yaml; }
changed() { ends_with "$1" compare s.yaml --against s.yaml --runs 30 --json "${@:2}"; }
result_is() { # a metric, and its result
    holds "(SELECT value ->> 'result' FROM json_each(j, '\$.variants[0].figures') WHERE value ->> 'metric' = '$1') = '$2'"
}

# ---- The start ----
scenario 'algorithm: raft' 'failure_timeout: 300ms' 'duration: 5s' 'workload: {interval: 100ms}'
changed 0 --set failure_timeout=600ms
changed 1 --set failure_timeout=600ms --metric startup_time

# ---- The floor is 1 % of the timeout, and at most 100 ms ----
scenario 'algorithm: lock' 'lock: {ttl: 8s, renew_interval: 2s}' 'network: {latency: 1ms}' 'duration: 30s' 'faults: [{at: 20s..25s, stop: leader}]'
changed 0 --set network.latency=1.25ms && result_is downtime.max same
changed 1 --set network.latency=1.25ms --metric downtime.max
changed 1 --set network.latency=22ms
scenario 'algorithm: lock' 'lock: {ttl: 2m, renew_interval: 30s}' 'network: {latency: 1ms}' 'duration: 6m' 'faults: [{at: 5m, stop: leader}]'
changed 1 --set network.latency=100ms
scenario 'algorithm: raft' 'raft: {election_timeout: 12ms..24ms, heartbeat_interval: 3ms}' 'network: {latency: 200us}' 'duration: 300ms' \
    'faults: [{at: 100ms..110ms, crash: leader}]'
changed 1 --set raft.election_timeout=16ms..32ms && result_is downtime.max worse

# ---- Two more nodes repair the second crash ----
scenario 'algorithm: raft' 'failure_timeout: 1s' 'duration: 40s' 'hiccups: [{pause: all, every: 10s..20s, for: 400ms}]' \
    'faults: [{at: 18s, crash: leader}, {at: 26s, crash: leader}]'
changed 0 --set cluster.nodes=5 --metric elections --metric false_failovers
changed 1 --set cluster.nodes=5 --set failure_timeout=200ms && result_is false_failovers worse

# ---- A rate has its unit ----
scenario 'algorithm: raft' 'failure_timeout: 2s' 'duration: 10s' 'hiccups: [{pause: all, every: 1h..2h, for: 800ms}]' \
    'objectives: [false_failovers < 1/day]'
ends_with 1 compare s.yaml --against s.yaml --runs 5 --set failure_timeout=300ms && matches 'WORSE +objective.* [0-9]+/d +it fails'

echo 'only regressions fail'
