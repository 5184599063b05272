#!/usr/bin/env bash
# fixes_help.sh CONCLAVE: the fix that `why` names makes the scenario better, and its caveats are about the fixed settings.
source "$(dirname "$0")/../../library"
cd "$work"
scenario() { printf '%s\n' "$@" >s.yaml; }
ask() { ends_with 0,1 why s.yaml --json "$@"; }
# With the fix of the last answer, and fresh seeds, each run meets the goal.
fix_meets() {
    local settings
    mapfile -t settings < <(query "SELECT '--set=' || value FROM answer, json_each(j, '\$.changes[0].set')")
    [ ${#settings[@]} -gt 0 ] || fail "there is no fix"
    ends_with 0 run s.yaml --seeds 5001..5020 --set "expect=[$1]" "${settings[@]}"
}

# ---- Of two fixes for a storm, the one that also ends its outage wins ----
scenario 'algorithm: raft' 'raft: {follower_lease: true}' 'cluster: {nodes: 5}' 'duration: 25s' \
    'faults: [{at: 2s, transfer: n1}, {at: 4s, for: 15s, block: {between: [n1, [n2, n3]]}}, {at: 4s, for: 15s, isolate: n4}]'
ask && fix_meets 'downtime.total < 5s and storms == 0'

# It may take a second change to end that outage.
scenario 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 20s' 'faults: [{at: 2s, for: 15s, block: {from: [n2, n3], to: n1}}]'
ask && fix_meets 'downtime.total < 5s and storms == 0'

# ---- A timeout beyond the usual range ends a storm that nothing else ends ----
scenario 'algorithm: raft' 'raft: {election_timeout: 2500ms..5s, heartbeat_interval: 250ms, pre_vote: true, check_quorum: true}' \
    'cluster: {nodes: 3}' 'duration: 3m' 'faults: [{when: any leads, while_leading: true, busy: it, delay: 6s}]'
ask && fix_meets 'false_failovers == 0'

# ---- A storm in the place of failed writes is no help ----
ask --set workload.interval=500ms --set raft.election_timeout=7s..14s
is changes '[]'

# ---- Elections that are only further apart are no fix ----
scenario 'algorithm: lease' 'lease: {lease_duration: 6s, renew_deadline: 4s, retry_period: 1s}' 'cluster: {nodes: 2}' 'duration: 6m' \
    'network: {transport: datagram, latency: 5ms..10ms, loss: 9%}'
ask --seed 2 && fix_meets 'false_failovers < 4'

# False failovers outside the storm do not count against its fix.
scenario 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 3m' \
    'faults: [{every: 1s, until: 10s, for: 500ms, isolate: follower}, {every: 10s, for: 900ms, pause: random}]'
ask && is 'changes[0].set' '["raft.pre_vote=true"]'

# ---- What a fix makes worse is its cost ----
scenario 'algorithm: lease' 'lease: {lease_duration: 6s, renew_deadline: 4s, retry_period: 1s}' 'cluster: {nodes: 2}' 'duration: 2m' \
    'faults: [{at: 20s, for: 70s, loss: 40%}]'
ends_with 0,1 why s.yaml
matches '^Cost .*after a crash is .*no new leader if the leader crashes' && omits 'Risk.*no new leader'

# ---- A warning that remains has the values of the fix ----
scenario 'algorithm: lease' 'cluster: {nodes: 2}' 'duration: 2m' 'workload: {interval: 1s}' 'expect: [split_brain == 0]' \
    'lease: {lease_duration: 20s, renew_deadline: 14s, request_timeout: 5s, retry_period: 1s, enforce_deadline: false}' \
    'faults: [{at: 30s..35s, for: 60s, isolate: leader}]'
ends_with 0,1 why s.yaml --seed 1
matches '^Fix .*request_timeout=2s' && matches '^Risk .* up to 21s'

# ---- Shuffled priorities are fixed settings, and the number of jobs changes no advice ----
scenario 'algorithm: raft' 'cluster: {nodes: 3, priorities: shuffled}' 'duration: 30s' 'faults: [{every: 2s, for: 1s, isolate: follower}]'
ask --jobs 2 && is 'changes[0].set' '["raft.pre_vote=true"]' && mv out two
ask --jobs 1 && cmp out two

# ---- No search begins if its budget allows no run ----
scenario 'algorithm: raft' 'raft: {election_timeout: 150ms..160ms}' 'cluster: {nodes: 60}' 'duration: 50s' \
    'faults: [{at: 2s, for: 45s, latency: 100ms..250ms}]'
ask && is changes_tried.outcome not_tried && is changes_tried.count 0

echo 'each fix helps'
