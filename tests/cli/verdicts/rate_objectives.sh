#!/usr/bin/env bash
# rate_objectives.sh CONCLAVE: an objective on false failovers passes only for what its estimate has tested.
source "$(dirname "$0")/../../library"
cd "$work"
scenario() { echo "{duration: 60s, runs: 5, cluster: {nodes: 3}, $1}" >s.yaml; }
judges() { # STATUS VERDICT OPTION…
    ends_with "$1" run s.yaml --json "${@:3}"
    is 'scenarios[0].objectives[0].verdict' "$2"
}

# ---- The estimate tests a stall that is too rare for the runs, but no other fault and no other goal ----
scenario 'algorithm: raft, failure_timeout: 2s, hiccups: [{pause: all, every: exponential(1d), for: 100ms}],
    objectives: [false_failovers < 10/day]'
judges 0 passed
judges 1 passed --set 'expect=[split_brain == 0]' # no run has tested this with a stall
judges 1 passed --set 'faults=[{every: exponential(1d), clock_jump: follower, by: 30s}]'

# ---- A rare stall counts, even if it is far shorter than the timeout ----
scenario 'algorithm: hashicorp_raft, hashicorp_raft: {heartbeat_timeout: 5s, election_timeout: 5s},
    hiccups: [{pause: all, every: exponential(1d), for: 600ms..1s}], objectives: [false_failovers < 1/month]'
judges 1 failed # the leader's lease is still 500 ms

# ---- A stalled disk meets writes, also without a workload ----
scenario 'system: etcd, hiccups: [{disk_stall: leader, every: 1h, for: 100ms..3s}], objectives: [false_failovers < 1/day]'
judges 1 failed

# ---- A stall that happens once has no rate, and the answer says what to write ----
scenario 'system: etcd, etcd: {election-timeout: 4000}, faults: [{at: 20s, for: 5s, pause: leader}], objectives: [false_failovers < 1/month]'
judges 1 not_tested
ends_with 1 run s.yaml
says '`faults.0` happens once; give it `every`'
judges 1 failed --set 'faults=[{every: exponential(1d), for: 5s, pause: leader}]'
holds "j ->> '\$.scenarios[0].objectives[0].estimate' BETWEEN 30 * 0.25 AND 30 * 0.75"

# ---- `survive` keeps the network, and so it tests the objective ----
scenario 'algorithm: raft, failure_timeout: 1s, network: {loss: 20%}, objectives: [false_failovers < 1/day]'
ends_with 1 survive s.yaml

# ---- A mistyped period is not taken for a metric ----
refuses 'unknown period' check s.yaml --set 'objectives=[false_failovers < 1/mont]'
refuses 'unknown metric' check s.yaml --set 'expect=[false_failovers < 1/electons]'
echo "an objective on the rate passes only for what was tested"
