#!/usr/bin/env bash
# work_search.sh CONCLAVE: `shrink` and `fuzz` keep what separates a leader's work from its role.
source "$(dirname "$0")/../../library"
cd "$work"
write() { # further lines
    printf '%s\n' 'duration: 60s' 'algorithm: raft' 'failure_timeout: 5s' 'cluster: {nodes: 3}' 'raft: {check_quorum: true}' "$@" >work.yaml
}

# A frozen fault ends where the leadership did, and `busy` gets no `delay`.
write 'faults: [{at: 20s..22s, while_leading: true, busy: leader}]'
ends_with 0 shrink work.yaml --seed 1 --for 'elections > 0' --quiet -o small.yaml
inside small.yaml matches 'for: .*busy: '
inside small.yaml omits 'delay' 'while_leading'
ends_with 0 run small.yaml

# A hang that the watchdog has cured does not end by itself at that time.
write 'workload: {interval: 1s, watchdog: 10s}' 'faults: [{at: 20s..22s, for: 5m, hang: leader}]'
ends_with 0 shrink work.yaml --seed 1 --for 'elections > 0' --quiet -o hang.yaml
inside hang.yaml says 'for: 5m' 'watchdog: 10s'

# The crash of a test waits for a warm-up, and so does the return of the crashed leader.
write 'workload: {warm_up: 100s}' 'faults: [{at: 10s, for: 30s, isolate: follower}]'
ends_with 0 shrink work.yaml --set duration=4m --seed 1 --for 'spurious_elections > 0' --as-test --twin raft.pre_vote=true --quiet -o test.yaml
inside test.yaml matches 'at: 1[4-9][0-9]s\.\.1[4-9][0-9]s, for: 1[1-9][0-9]s, crash: leader'
ends_with 1 run test.yaml
ends_with 0 run test.yaml --set raft.pre_vote=true

# `fuzz` keeps a warm-up without `interval`, and does not claim to have checked writes that nobody made.
write 'workload: {warm_up: 10h}'
ends_with 0 fuzz work.yaml --runs 3
says 'workload.warm_up'
omits 'write_durability'
write 'workload: {warm_up: 1s}'
ends_with 0 fuzz work.yaml --runs 3
omits 'workload.warm_up'
