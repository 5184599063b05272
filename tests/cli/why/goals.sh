#!/usr/bin/env bash
# goals.sh CONCLAVE: `why` and `tune` start from the user's own goal.
source "$(dirname "$0")/../../library"
cd "$work"

write() { printf '%s\n' "${@:2}" >"$1"; }
crash=('duration: 2m' 'cluster: {nodes: 3}' 'system: kubernetes' 'faults: [{at: 1m, crash: leader}]')
write plain.yaml "${crash[@]}"
write slow.yaml "${crash[@]}" 'expect: [downtime.max < 10s]'

# A failed expectation is the problem, and the printed options pass, also with other seeds.
in_full 0 why slow.yaml
matches '^Problem +downtime.max < 10s fails: ' '^ +Outage 1' '^Fix +--set kubernetes.leader-elect-lease-duration=' '^Cost .*shorter stalls'
read -ra options < <(sed -n 's/^Fix *//p' out)
ends_with 0 run slow.yaml --seeds 5001..5100 "${options[@]}"

# A plain crash is no problem, until --for says so.
ends_with 0 why plain.yaml --json && is changes_tried.outcome not_tried && is changes '[]'
ends_with 0 why plain.yaml --for 'downtime.max > 10s' --json
is failed_goal 'not (downtime.max > 10s)' && is 'changes[0].verdict' fix && is 'changes[0].goals[0].met' 1
refuses 'does not show `downtime.max > 1m`' why plain.yaml --for 'downtime.max > 1m'
refuses 'unknown metric' why plain.yaml --for 'downtim > 1m'
refuses '--for names the problem' why plain.yaml --for 'elections > 0' --outage 1

# A stored run that is beyond an objective.
ends_with 0,1 run plain.yaml --set 'objectives=[downtime.p50 < 10s]' --db runs.db
ends_with 0 why runs.db 1
matches '^Problem +downtime.p50 < 10s fails: .* in this run'

# The explanation is of what failed, and not of the outage.
write stale.yaml 'cluster: {nodes: 3}' 'algorithm: raft' 'duration: 3s' 'faults: [{at: 1s, isolate: leader}]' 'expect: [leader_overlap_time == 0s]'
in_full 0 why stale.yaml
matches 'had not stepped down' && omits 'Outage 1'

# A scenario can expect its problem. It gets the fix, which then fails that expectation.
write wants.yaml 'cluster: {nodes: 3}' 'algorithm: raft' 'duration: 6s' 'faults: [{at: 1s, for: 2s, isolate: follower}]' 'expect: [elections > 0]'
ends_with 0 why wants.yaml --json
is 'changes[0].set[0]' raft.pre_vote=true && is 'changes[0].goals[0].met' 0 && is 'cures[0].settings[0].key' raft.pre_vote

# A change that passes a few seeds by luck is no fix for a rare failure.
write rare.yaml 'duration: 4s' 'algorithm: raft' 'phases: fixed' 'cluster: {nodes: 3}' 'faults: [{at: 2s..3s, crash: leader}]' 'expect: [downtime.max < 600ms]'
ends_with 0 why rare.yaml --seed 107 --json
is failed_goal 'downtime.max < 600ms' && omits 'pre_vote=true'

# `tune` adds no member that only polls sooner, and keeps no settings that fail a goal.
write two.yaml 'algorithm: lease' 'duration: 2m' 'cluster: {nodes: 3}' 'faults: [{at: 20s..30s, stop: leader}, {at: 70s..80s, crash: leader}]'
ends_with 0 tune two.yaml --for 'downtime.total > 14s' --json
is ruling choose && is 'goals[0].met' 1 && holds "j ->> 'set' LIKE '%lease_duration%' AND j ->> 'set' NOT LIKE '%nodes%'"
ends_with 1 tune slow.yaml --set 'expect=[downtime.max < 1ms]' --json
is ruling no_cure && is 'goals[0].met' 0 && is set '[]'
ends_with 0 tune slow.yaml --prefer messages --json
is ruling choose && is 'goals[0].met' 1

# `tune` and `why` give one answer.
write storm.yaml 'algorithm: raft' 'raft: {election_timeout: 150ms..160ms, heartbeat_interval: 50ms}' 'cluster: {nodes: 3}' 'duration: 16s' 'seed: 531055' \
    'faults: [{at: 3352ms, for: 6351ms, loss: 40%}, {at: 4314ms, for: 2920ms, crash: [n1, n2]}]'
write old.yaml 'system: kafka 3.6' 'kafka: {repeat_begin_epoch: true}' \
    'cluster: {nodes: 3}' 'duration: 1m' 'seed: 58' 'faults: [{at: 10s, for: 40s, isolate: leader}]'
write stalled.yaml 'algorithm: lease' 'lease: {request_timeout: 10s}' 'cluster: {nodes: 1}' 'duration: 6h' 'network: {transport: datagram, latency: 1ms..3ms, loss: 0.05%}'
for case in 'stalled.yaml:lease.request_timeout=' 'storm.yaml:raft.election_timeout=' 'old.yaml:system=kafka 4.0'; do
    ends_with 0 why "${case%:*}" --json
    [[ $(json 'changes[0].set') == *"\"${case#*:}"* ]] || fail "the choice lacks ${case#*:}"
    chosen=$(json 'cures[0].settings')
    ends_with 0 tune "${case%:*}" --json && is 'cures[0].settings' "$chosen"
done

# `review` gives the fix for a failed goal.
ends_with 1 review slow.yaml --json && is 'verdicts[0].verdict' change
holds "j ->> '\$.verdicts[0].headline' LIKE '%downtime.max < 10s%'"
is 'changes[0].settings[0].key' kubernetes.leader-elect-lease-duration && is 'changes[0].optional' 0
# More members meet this goal, but the overlap of the restarts stays the cause.
printf '%s\n' 'duration: 2m' 'system: etcd' 'cluster: {nodes: 3}' 'expect: [downtime.max < 5s]' \
    'faults: [{at: 30s, for: 30s, crash: n1}, {at: 35s, for: 30s, crash: n2}]' >overlap.yaml
ends_with 1 review overlap.yaml && says 'restart one member at a time'

# For a failed objective, `run` names the seed to ask about.
ends_with 1 run plain.yaml --set 'objectives=[downtime.p50 < 10s]' --runs 30
matches '^Next: conclave why plain.yaml --seed [0-9]+ '
