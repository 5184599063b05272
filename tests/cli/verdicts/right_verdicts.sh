#!/usr/bin/env bash
# right_verdicts.sh CONCLAVE: no option or early stop makes a test green, and a red one blames only what is at fault.
source "$(dirname "$0")/../../library"
cd "$work"
write() { printf '%s\n' "${@:2}" >"$1"; }

# ---- Options that show more do not test less. Seed 1 passes, but half of the others fail. ----
write runs.yaml 'system: etcd' 'etcd: {election-timeout: 700}' 'cluster: {nodes: 3}' 'runs: 20' 'duration: 20s' \
    'faults: [{at: 8s..10s, for: 800ms, pause: leader}]' 'expect: [false_failovers == 0]'
ends_with 1 run runs.yaml --all --json && is 'scenarios[0].runs' 20
ends_with 0 run runs.yaml --all --seed 1
ends_with 1 run runs.yaml --trace t.txt && says '--seed'
ends_with 1 run runs.yaml --trace t.txt --junit r.xml --json && is runs_dropped 1 && inside r.xml says '<failure'
ends_with 0 run runs.yaml --trace t.txt --seed 1
ends_with 0 run runs.yaml --trace t.txt --set runs=1

# ---- "No regression" needs as many runs as an expectation ----
write calm.yaml 'algorithm: raft' 'cluster: {nodes: 1}' 'duration: 400ms'
ends_with 0 compare calm.yaml --against calm.yaml --json && is 'variants[0].new_runs' 4096

# ---- A run that ends during short pauses of a majority has not lost its quorum ----
write pauses.yaml 'system: zookeeper' 'cluster: {nodes: 3}' 'duration: 20s' 'expect: [downtime.max < 10s]' \
    'hiccups: [{pause: all, every: "exponential(1s)", for: 100ms..300ms}]'
ends_with 0 run pauses.yaml --runs 100
ends_with 0 run pauses.yaml --runs 100 --set 'faults=[{at: 5s, for: 10m, latency: 2ms}]'
ends_with 1 run pauses.yaml --runs 100 --set 'faults=[{every: 19900ms..20100ms, for: 1m, pause: majority}]'

# ---- A setting is blamed only if a counterfactual run supports that ----
write config.yaml 'algorithm: raft' 'cluster: {nodes: 3}' 'raft:' '  election_timeout: 1s..2s' '  pre_vote: false' '  check_quorum: true'
write test.yaml 'extends: config.yaml' 'runs: 10' 'duration: 90s' 'faults: [{every: 20s, for: 5s, isolate: follower}]' \
    'expect: [leader_changes == 0]'
cause() { ends_with 1 run test.yaml --json "$@" && json 'scenarios[0].failed_goals[0].cause' >cause && mv cause out; }
# The search for a fix is the adviser's, so a default or a longer timeout is no cause.
cause && says faults.0 'raised its term' && omits config.yaml pre_vote
cause --set 'faults=[{at: 40s, for: 3s, pause: leader}]' && says faults.0 && omits config.yaml 'Together with'
cause --set 'faults=[{at: 40s, crash: leader}]' && omits config.yaml
cause --set 'faults=[{at: 40s, for: 500ms, pause: leader}]' --set 'raft={}' && says faults.0 && omits 'Together with' '600ms'
# A changed setting is a cause, but the value with which that was tested is no fix.
write short.yaml 'system: etcd' 'cluster: {nodes: 3}' 'etcd: {election-timeout: 700}'
cause --set extends=short.yaml --set duration=20s --set 'faults=[{at: 8s..10s, for: 800ms, pause: leader}]' &&
    says 'etcd.election-timeout: 700' short.yaml:3 && omits 1000

isolation=(--set 'faults=[{at: 10s, for: 10s, isolate: leader}]' --set workload.interval=100ms --set workload.guard=none)
cause "${isolation[@]}" --set 'expect=[split_brain == 0]' && matches '^workload.guard.*guard: auto' && omits election_timeout
cause "${isolation[@]}" --set 'expect=[lost_writes == 0]' && matches '^workload.guard.*guard: auto'
