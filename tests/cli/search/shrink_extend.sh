#!/usr/bin/env bash
# shrink_extend.sh CONCLAVE: the test of `shrink --as-test --extend` follows the user's scenario, and both forms keep its faults and limits.
source "$(dirname "$0")/../../library"
mkdir -p "$work"/repo/{.git,tests} "$work/elsewhere/.git"
cd "$work/repo"

write() { printf '%s\n' "${@:2}" >"$1"; }
# copies CONDITION [OPTION…] and extends CONDITION [OPTION…]: write t.yaml for s.yaml, which fails as it is.
copies() {
    ends_with 0 shrink s.yaml --for "$1" --as-test -o t.yaml --quiet "${@:2}"
    ends_with 1 run t.yaml --quiet
}
extends() { copies "$@" --extend && inside t.yaml matches '^extends: s.yaml$'; }
passes_with() { ends_with 0 run t.yaml --quiet "${@/#/--set=}"; }
fails_with() { ends_with 1 run t.yaml --quiet "${@/#/--set=}"; }
is_copy() { head -n 1 "$1" | grep -q '^# This test is a copy' || fail 'the first comment does not call it a copy' "$1"; }

# ---- The test follows the settings of the scenario in both directions, but not its faults. A copy does neither ----
slow_heartbeat=('algorithm: raft' 'raft: {election_timeout: 300ms..600ms, heartbeat_interval: 250ms}' 'cluster: {nodes: 5}'
    'network: {latency: 2ms..6ms, loss: 3%}' 'duration: 1m' 'faults: [{at: 10s, for: 3s, crash: follower}]')
write s.yaml "${slow_heartbeat[@]}"
copies 'storms > 0' && mv t.yaml copy.yaml && is_copy copy.yaml
extends 'storms > 0'
inside t.yaml matches '^  - storms == 0$' && inside t.yaml omits 'is a copy' '^raft' 'pause'
sed -i s/250ms/75ms/ s.yaml
passes_with
ends_with 1 run copy.yaml --quiet
sed -i 's/crash: follower/crash: all/; s/for: 3s/for: 40s/' s.yaml
passes_with
sed -i s/75ms/250ms/ s.yaml
fails_with

# ---- A fault that is harmless now can limit the fix ----
write s.yaml 'system: kubernetes' 'cluster: {nodes: 2}' 'duration: 15m' \
    'kubernetes: {leader-elect-lease-duration: 137s, leader-elect-renew-deadline: 107s, leader-elect-retry-period: 26s}' \
    'faults: [{at: 2m, for: 60s, crash: store}, {at: 6m..7m, for: 10s, stop: leader}]'
for form in copies extends; do
    $form 'downtime.max > 70s'
    fails_with kubernetes.leader-elect-{lease-duration=15,renew-deadline=10,retry-period=2}
    says 'downtime.max <= 70s'
done

# ---- Both forms keep the limits that the fix meets ----
write s.yaml "${slow_heartbeat[@]}" 'expect: [downtime.max < 2s]' 'objectives: [failover_time.p50 < 1s]'
for form in copies extends; do
    $form 'storms > 0'
    passes_with raft.heartbeat_interval=75ms
    fails_with raft.election_timeout=1.5s..3s
    matches 'FAIL +downtime.max < 2s' 'FAIL +failover_time.p50 < 1s'
done

# ---- Both name a limit that the fix misses or leaves undecided. Only the copy leaves it out ----
paused=('algorithm: raft' 'raft: {election_timeout: 150ms..300ms}' 'cluster: {nodes: 3}' 'duration: 8s' 'faults: [{at: 3s, for: 600ms, pause: leader}]')
fix=raft.election_timeout=1s..2s
write s.yaml "${paused[@]}" 'expect: [startup_time < 500ms, {sometimes: messages > 0}]' 'objectives: [elections < 1/d]'
copies 'elections > 0' --twin $fix
inside t.yaml matches '^#.*`startup_time < 500ms` fails' '^#.*do not decide.*`elections < 1/d`' '^  - sometimes: messages > 0'
passes_with $fix
extends 'elections > 0' --twin $fix
inside t.yaml matches '^#.*`startup_time < 500ms` fails'
fails_with $fix && matches 'FAIL +startup_time < 500ms'

# ---- Without a known fix, the copy keeps all limits but those that demand a problem ----
write s.yaml 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 5s' 'faults: [{at: 2s, for: 1s, crash: all}]' 'expect: [elections >= 1, startup_time < 1s]'
copies 'downtime.total > 900ms'
inside t.yaml matches '^#.*`elections >= 1` demands a problem' '^  - startup_time < 1s'
ends_with 1 run t.yaml --quiet --set 'faults=[]' && says 'SKIP  failover_time.max' && omits violated

# ---- If only the added crash breaks a limit, the test has no crash ----
isolated=('algorithm: raft' 'cluster: {nodes: 3}' 'duration: 8s' 'faults: [{at: 3s, for: 1s, isolate: follower}]')
write s.yaml "${isolated[@]}"
extends 'spurious_elections > 0' && inside t.yaml says 'crash: leader'
write s.yaml "${isolated[@]}" 'expect: [leader_changes == 0]'
for form in copies extends; do
    $form 'spurious_elections > 0'
    inside t.yaml omits 'crash: leader' && inside t.yaml matches '^#.*no crash.*`leader_changes == 0`'
    passes_with raft.pre_vote=true
done

# ---- For a lock, the test pauses the holder. Its faults have no fixed time, which would bias the failover ----
write s.yaml 'system: consul_lock' 'cluster: {nodes: 3}' 'duration: 30m' 'faults: [{every: 90s..150s, for: 2s, kill: store}]'
deadline=(consul_lock.steps_down=at_deadline consul_lock.renew_deadline=27s)
copies 'downtime.total > 2m' --seed 2 "${deadline[@]/#/--twin=}"
passes_with "${deadline[@]}"
ends_with 1 run t.yaml --set consul_lock.steps_down=never
matches 'FAIL +split_brain == 0' && omits biases
# This fix has split brain after a pause, so the test must do without one.
copies 'downtime.total > 2m' --seed 2 --twin consul_lock.steps_down=never
inside t.yaml omits 'pause: leader'
passes_with consul_lock.steps_down=never

# ---- The test has what --set, --variant and `draw` have changed, and follows the rest ----
follows() { sed -i 's/150ms..300ms/1s..2s/' s.yaml && passes_with; }
write s.yaml "${paused[@]}" 'variants: [{name: five, set: {cluster.nodes: 5, expect: [downtime.max < 5s]}}]'
extends 'elections > 0' --variant five --set raft.pre_vote=true --set faults.0.for=700ms
inside t.yaml says 'cluster: {nodes: 5}' 'raft: {pre_vote: true}' 'for: 700ms' 'downtime.max < 5s' '`raft.pre_vote`' && follows
write s.yaml "${paused[@]}" 'draw: {network.latency: [1ms, 2ms]}'
extends 'elections > 0' && inside t.yaml matches '^network: \{latency: [12]ms\}' '^draw: null' && follows
write s.yaml "${paused[@]}" 'bully: {heartbeat_interval: 100ms, detection_timeout: 400ms}' 'variants: [{name: b, set: {algorithm: bully}}]'
extends 'elections > 0' --variant b
sed -i 's/400ms/2s/' s.yaml && passes_with

# ---- It follows from another folder, through a base of the scenario, and from standard output ----
write base.yaml "${paused[@]}"
write s.yaml 'extends: base.yaml'
ends_with 0 shrink s.yaml --for 'elections > 0' --as-test --extend --quiet -o - && cp "$work/out" t.yaml
ends_with 0 shrink s.yaml --for 'elections > 0' --as-test --extend --quiet -o tests/t.yaml
ends_with 1 run t.yaml --quiet && ends_with 1 run tests/t.yaml --quiet
sed -i 's/150ms..300ms/1s..2s/' base.yaml
ends_with 0 run t.yaml tests/t.yaml s.yaml --quiet
rm t.yaml

# ---- A shipped scenario is extended by its name ----
ends_with 0 shrink quickstart --for 'elections > 1' --set duration=25s --as-test --extend --quiet -o t.yaml
inside t.yaml matches '^extends: quickstart$' && ends_with 1 run t.yaml --quiet

# ---- What cannot be extended gets a copy, and the reason, also with --quiet ----
copy_because() { # REASON FILE ARGUMENT…
    ends_with 0 shrink "${@:3}" --as-test --extend --quiet -o "$2"
    says "$1" && is_copy "$2" && inside "$2" says "$1"
    ends_with 1 run "$2" --quiet
}
write s.yaml "${paused[@]}" 'expect: [messages > 0]'
copy_because 'no regular file' t.yaml - --for 'elections > 0' <s.yaml
copy_because 'must lie in' ../elsewhere/t.yaml s.yaml --for 'elections > 0'
copy_because '`messages > 0`' t.yaml s.yaml --for 'elections > 0' --set 'expect=[]'
copy_because 'minimal run' t.yaml quorum-count --variant 'count 2'

refuses '--extend needs --as-test' shrink s.yaml --for 'elections > 0' --extend
refuses 'is an input' shrink s.yaml --for 'elections > 0' --as-test --extend -o s.yaml
