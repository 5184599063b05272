#!/usr/bin/env bash
# why_causes.sh CONCLAVE: `why` names the cause that the user can act on, and not the nearest event.
source "$(dirname "$0")/../../library"
cd "$work"
scenario() { printf '%s\n' "$@" >s.yaml; }
ask() { in_full 0 why s.yaml --no-advice "$@"; }
# has LIST FIELD TEXT, lacks LIST FIELD TEXT: whether this field of an element of the list contains the text.
count() { echo "(SELECT count(*) FROM json_each(j, '\$.$1') WHERE instr(value ->> '$2', '$3'))"; }
has() { holds "$(count "$@") > 0"; }
lacks() { holds "$(count "$@") = 0"; }

# ---- A fault is not the cause of a problem that most seeds have without it ----------------------------
scenario 'duration: 2m' 'algorithm: raft' 'phases: fixed' 'cluster: {nodes: 5, regions: {eu: [n1, n2], us: [n3, n4], ap: [n5]}}' \
    'network:' '  latency: 1ms' '  links:' \
    '    - {between: [eu, us], latency: "lognormal(70ms, 0.2)"}' \
    '    - {between: [eu, ap], latency: "lognormal(140ms, 0.2)"}' \
    '    - {between: [us, ap], latency: "lognormal(100ms, 0.2)"}' \
    'faults: [{at: 60s..70s, crash: leader, for: 30s}]' 'expect: [spurious_elections == 0]'
ask --json # the node is back long before the first spurious election
is 'attributions[0].kind' one
holds "j ->> '\$.problem_seeds_without_faults' > j ->> '\$.seeds_without_faults' / 2"
has contributors settings latency
for_good=(--set 'faults=[{at: 60s..70s, crash: leader}]')
ask --json "${for_good[@]}"
is 'attributions[0].kind' one
holds "j ->> '\$.problem_seeds_without_faults' > j ->> '\$.seeds_without_faults' / 2"
ask "${for_good[@]}"
matches '^Cause +the network.s latency.* round trip' 'this seed: n. crashes'
scenario 'duration: 20s' 'algorithm: raft' 'cluster: {nodes: 3}' 'faults: [{at: 9s, crash: leader}]' 'expect: [elections == 0]'
ask --json
is seeds_without_faults 20
is problem_seeds_without_faults 0

# ---- A fault that missed can take effect once another one is omitted, so the control omits both -------
raft=('duration: 20s' 'algorithm: raft' 'cluster: {nodes: 3}')
scenario "${raft[@]}" 'faults: [{at: 5s, for: 10s, crash: all}, {at: 6s, wait_for_leader: false, for: 9s, hang: leader}]'
ask --json
is 'attributions[0].kind' several
scenario "${raft[@]}" 'faults: [{at: 5s, crash: all}, {at: 6s, wait_for_leader: true, isolate: all}]'
ask --json
is 'attributions[0].kind' several

# ---- A later outage of the counterfactual run is no part of its start ---------------------------------
scenario "${raft[@]}" 'faults: [{at: 0s, for: 15s, crash: all}, {at: 2s, for: 10s, isolate: all}]'
ask --outage 0 --json
is outage.experiment confirmed
is outage.fault 1

# ---- A goal that an idle run fails does not clear the faults ------------------------------------------
scenario "${raft[@]}" 'faults: [{every: 4s, for: 1s, crash: leader}]' 'expect: [elections == 1]'
ask --json
is 'attributions[0].kind' idle
ask --json --for 'elections != 1'
is 'attributions[0].kind' idle
ask --json --for 'elections != 1 or availability < 50%'
is 'attributions[0].kind' idle
ask --json --for 'startup_time > 100ms'
is 'attributions[0].kind' no_fault

# ---- Such a goal has a cause if it holds without one of the faults ------------------------------------
scenario "${raft[@]}" 'faults: [{at: 4s, crash: follower}, {at: 5s, crash: leader}]' 'expect: [leader_changes >= 1]'
ask --json
is 'attributions[0].kind' one
is 'causes[0].entry' faults.0
is seeds_without_faults 0

# ---- The start does not explain why no write ever succeeded -------------------------------------------
scenario "${raft[@]}" 'workload: {interval: 100ms, guard: quorum, timeout: 1ms}'
ask
omits 'still starting'

# ---- A deaf leader keeps its followers; one that cannot send does not ---------------------------------
scenario 'duration: 20s' 'algorithm: raft' 'raft: {pre_vote: true}' 'cluster: {nodes: 5}' \
    'faults: [{at: 5s, for: 10s, isolate: leader, direction: in}]'
ask
says 'heartbeats still arrived' '`raft.check_quorum` is off'
ask --set faults.0.direction=out
omits 'heartbeats still arrived'
ask --set raft.check_quorum=true
omits 'check_quorum` is off'

# ---- The time of split votes belongs to the rounds, and not to the timeout or a crash -----------------
scenario 'duration: 30s' 'algorithm: raft' 'raft: {election_timeout: 150ms..151ms}' 'cluster: {nodes: 5}' \
    'network: {latency: 7ms..8ms}' 'faults: [{at: 15s..16s, crash: leader}]'
for seed in 1 2; do
    ask --seed $seed --json
    has outage_parts what 'election rounds'
    lacks outage_parts what election_timeout
    lacks outage_parts what faults.0
done

# ---- One blocked link isolates nobody -----------------------------------------------------------------
scenario 'duration: 20s' 'algorithm: raft' 'cluster: {nodes: 3}' 'faults: [{at: 5s, for: 10s, block: {between: [leader, follower]}}]'
ask --election 2
says 'a partition blocked'
omits isolated

# ---- A holder that steps down after its deadline was releasing the lease ------------------------------
scenario 'system: kubernetes' 'kubernetes: {leaseDuration: 15s, renewDeadline: 10s, retryPeriod: 2s, release_on_cancel: true}' \
    'cluster: {nodes: 2}' 'network: {latency: 1ms..3ms}' 'duration: 2m' 'faults: [{at: 30s..40s, for: 40s, isolate: leader}]'
ask --seed 2 --json
has story.steps text 'for 5 s while it tried to release the lease (`release_on_cancel`)'

# ---- Members that gave up are told from members that crashed ------------------------------------------
scenario 'system: kubernetes' 'kubernetes: {on_loss: exit}' 'cluster: {nodes: 2}' 'duration: 10m' \
    'faults: [{every: 2m, for: 30s, isolate: store}]'
ask --json
has outage_parts what 'each member gave up after losing the lease (`on_loss: exit`)'
lacks backwards text release_on_cancel
ask --json --set 'faults=[{at: 1m, stop: follower}, {at: 2m, for: 30s, isolate: store}]'
has outage_parts what '1 of 2 gave up'
ask --json --set 'faults=[{at: 1m, crash: all}]'
has outage_parts what 'none of the members is up'

# ---- Raft loses writes because of the guard, and Sentinel by design -----------------------------------
scenario 'algorithm: raft' 'cluster: {nodes: 3}' 'workload: {interval: 100ms, guard: none}' 'duration: 1m' \
    'raft: {check_quorum: true, pre_vote: true, election_timeout: 2s..4s, heartbeat_interval: 1s}' \
    'phases: fixed' 'faults: [{at: 20s, for: 20s, isolate: leader}]'
ask --json
is 'harms[0].harm' lost_writes
is 'harms[0].by_design' 0
is story.setting workload.guard
# Also if the run leaves no time for other seeds, and if it needs no fault.
for change in duration=6h workload.wind_down=1s; do
    ask --json --for 'lost_writes > 0' --set raft={} --set $change
    is story.setting workload.guard
done
ask --json --for 'lost_writes > 0' --set raft={} --set 'faults=[]' --set network.loss=30%
is story.setting workload.guard
scenario 'system: redis_sentinel' 'cluster: {nodes: 3}' 'workload: {interval: 100ms}' 'duration: 2m' \
    'faults: [{at: 20s, for: 60s, isolate: leader}]' 'expect: [lost_writes == 0]'
ask --json
is story.harm lost_writes
is story.setting ''
holds "(SELECT value ->> 'by_design' FROM json_each(j, '\$.harms') WHERE value ->> 'harm' = 'lost_writes')"

# ---- A client that only tries again waits for the election of the store -------------------------------
scenario 'system: curator' 'cluster: {nodes: 3}' 'duration: 6m' 'faults: [{at: 3m, stop: store_leader, for: 60s}]' \
    'curator: {sessionTimeoutMs: 30000, store: replicated, store_nodes: 3, store_election_timeout: 40s..45s, on_disconnect: stop}'
ask --outage 1 --json
has outage_parts what 'the store had no leader'
holds "j ->> '\$.outage_parts[0].duration_ns' > 40e9"
lacks outage_parts what reconnect

# ---- The worst problem comes before the remark about a fault without effect ---------------------------
scenario 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 20s' 'faults: [{at: 1ms, wait_for_leader: false, crash: leader}, {at: 5s, crash: all}]'
ask
inside <(head -n 2 out) says 'stays down'
says 'had no target'

# ---- The start explains no later outage, and a harmless fault is not blamed for chance ----------------
scenario 'algorithm: lease' 'cluster: {nodes: 3}' 'duration: 120s' 'network: {transport: datagram, latency: "lognormal(1s, 1.5)"}' \
    'seed: 74' 'faults: [{at: 5s, for: 1s, pause: follower}]'
ask
omits 'still starting'
says 'of downtime with this seed'
for election in 3 4; do ask --election $election --json && is cause delay; done

# ---- A start names the fault that made it -------------------------------------------------------------
scenario 'duration: 30s' 'algorithm: raft' 'cluster: {nodes: 3}' \
    'faults: [{at: 5s, crash: all}, {at: 10s, restart: n1}, {at: 20s, restart: n2}]'
ask
says 'started (`faults.1`)'

# ---- If a goal misses an election, the outage without one explains that -------------------------------
scenario 'duration: 20s' 'algorithm: raft' 'cluster: {nodes: 3}' 'faults: [{at: 5s, isolate: leader, direction: in}]'
for metric in leader_changes elections; do
    ask --set "expect=[$metric >= 1]"
    says '`raft.check_quorum` is off'
done

# ---- No two rows of an account have the same words ----------------------------------------------------
cat >s.yaml <<'YAML'
duration: 20s
algorithm: raft
cluster: {nodes: 3}
draw: {network.loss: {0%: 9, 25%: 1}}
faults: [{at: 5s, for: 3s, crash: [n1,n2]}]
YAML
ask --seed 8 --for 'downtime.total > 300ms'
says 'after the first candidacy'
