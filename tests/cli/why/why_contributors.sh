#!/usr/bin/env bash
# why_contributors.sh CONCLAVE: `why` names the setting or the condition behind a problem, and no innocent one.
source "$(dirname "$0")/../../library"
cd "$work"
scenario() { printf '%s\n' "algorithm: $1" "cluster: {nodes: $2}" "duration: $3" "${@:4}" >s.yaml; }
ask() { ends_with 0 why s.yaml --no-advice --json "$@"; }
# names KEY…: the contributors have exactly these keys.
names() { holds "(SELECT coalesce(replace(group_concat(DISTINCT value), ',', ' '), '') FROM json_tree(j, '\$.contributors') WHERE key = 'key') = '$*'"; }
summary_has() { holds "instr(j ->> '\$.outage.summary', '$1') > 0"; }

# ---- A fault does not cause a storm that began before it ----------------------------------------------
scenario raft 5 30s 'raft: {election_timeout: 150ms..155ms, heartbeat_interval: 70ms}' 'network: {latency: 8ms..12ms}' \
    'faults: [{at: 10s, crash: leader}]'
for seed in 2 3 4; do
    ask --seed $seed
    names raft.election_timeout
done
ask --seed 346 --set raft.heartbeat_interval=75ms
is 'attributions[1].of' storms && is 'attributions[1].kind' earlier
names raft.election_timeout
ask --seed 2 --outage 0
summary_has raft.election_timeout
scenario raft 5 1m 'raft: {election_timeout: 300ms..310ms}' 'network: {latency: 15ms..25ms}' 'faults: [{at: 30s, crash: leader}]'
for seed in 1 2 3 4 5 6; do
    ends_with 0 why s.yaml --no-advice --seed $seed
    matches '^Cause .*raft.election_timeout'
done

# ---- Conditions are found among harmless ones, also on single links and nodes -------------------------
scenario lease 5 2m 'network: {transport: datagram, loss: 30%, duplicate: 1%}' 'disk: {sync: 1ms}' 'clock: {drift: 50ppm}'
ask
names network.loss
scenario raft 3 30s 'network: {links: [{from: all, to: all, loss: 30%}]}'
ask
names network.links.0.loss
scenario raft '3, overrides: {n1: {disk: {sync: 400ms}}, n2: {disk.sync: 400ms}}' 20s
ask
names cluster.overrides.n1.disk.sync cluster.overrides.n2.disk.sync
summary_has 'slow disks'
ask --outage 0 --set 'steps=[{wait: 10s}]' # other seeds prove nothing in a script, but the start points at the disks
summary_has 'slow disks'
# Only a disk of 0 s lets the first heartbeats leave before this pause. No real disk is fast enough.
scenario raft 3 3m 'raft: {pre_vote: true, check_quorum: true, election_timeout: 2s..4s, heartbeat_interval: 400ms}' \
    'faults: [{at: 20s, for: 5s, crash: leader}, {when: any leads, at: 15s, until: 2m, for: 2100ms, pause: it}]'
for sync in 1ns 2ms; do
    ask --seed 1 --set disk.sync=$sync
    names raft.check_quorum
done
scenario lease 3 20m 'workload: {interval: 1s, guard: fencing, warm_up: 28s..45s, watchdog: 30s}'
ask
names workload.watchdog workload.warm_up

# ---- Split brain has contributors, alone or together with a fault -------------------------------------
scenario bully 4 2m 'network: {latency: 1ms..3ms, loss: 3%}'
ask
names network.loss
holds "NOT j ->> '\$.contributors[0].with_faults'"
holds "instr(j -> '\$.story.steps', 'lost at random') > 0"
scenario lease 5 5m 'lease: {lease_duration: 5s, renew_deadline: 20s}' 'disk: {sync: 1ms}' 'faults: [{at: 1m, for: 1m, isolate: leader}]'
ask
names lease.lease_duration lease.renew_deadline
holds "j ->> '\$.contributors[0].with_faults'"

# ---- A timeout is innocent if it only decides whether the same elections count as a storm -------------
scenario raft 3 3m 'raft: {election_timeout: 500ms..1s}' 'faults: [{every: 10s, for: 3s, isolate: follower}]'
ask
holds "json_array_length(j, '\$.storms') > 0"
names

# ---- Other seeds draw their own settings --------------------------------------------------------------
scenario raft 3 20s 'phases: fixed' 'draw: {network.loss: {0%: 9, 25%: 1}}' 'faults: [{at: 5s, for: 3s, crash: [n1, n2]}]'
ask --seed 8 --for 'downtime.total > 300ms'
is seeds_without_faults 20 && is problem_seeds_without_faults 0
names network.loss

# ---- The words agree with the trace -------------------------------------------------------------------
scenario raft 3 30s 'faults: [{at: 5s, for: 5s, partition: [[n1], [n2], [n3]]}]'
ask --outage 1
summary_has 'won election 2' # the old leader's return is brief
scenario raft 3 30s 'faults: [{at: 5s, for: 5s, partition: [[n1], [n2], [n3]]}, {at: 10001ms, crash: leader}]'
ask --outage 1
summary_has 'An election began'
scenario raft 3 20s 'faults: [{at: 5s, for: 3s, latency: 400ms, from: leader, to: all}]'
in_full 0 why s.yaml --no-advice
omits '800 ms'
scenario lease 3 5m 'lease: {retry_period: 5s, release_on_cancel: true}' 'network: {transport: tcp}' 'workload: {interval: 1s}' \
    'faults: [{at: 60s, wipe: store}]'
ask --seed 10
holds "instr(j -> '\$.story.steps', 'too late') = 0"

# ---- Equal priorities are a cause if members tie, but not if others only choose another leader --------
router() { printf '%s\n' 'system: keepalived' 'duration: 1m' "$@" >s.yaml; }
stop=('faults: [{at: 20s..21s, stop: leader}]' 'expect: [leader_changes <= 1]')
router 'cluster: {nodes: 3}' "${stop[@]}"
ask
names cluster.priorities
router 'cluster: {nodes: 3, priorities: {n1: 150, n2: 100, n3: 100}}' "${stop[@]}"
ask
names cluster.priorities
router 'cluster: {nodes: 3}' 'faults: [{at: 20s, crash: leader}]' 'expect: [downtime.max < 3s]'
ask
names # a higher priority would shorten the skew time, but the tie costs nothing
router 'cluster: {nodes: 3}' 'faults: [{at: 20s, for: 20s, isolate: leader}]'
ask
names
scenario mongodb 3 2m 'faults: [{at: 40s, crash: n1}, {at: 40s, crash: n2, for: 30s}]' 'expect: [downtime.max < 1s]'
ask
names

# ---- A violation has the causes that a split brain has ------------------------------------------------
scenario raft 5 20s 'raft: {quorum: 2}' 'workload: {interval: 100ms, guard: auto}' \
    'faults: [{at: 18s, for: 1s, pause: n1}, {at: 10s, for: 5s, partition: [[leader, n2], [n3, n4, n5]]}]'
ask
is problem invariants
is violation.fault 1 && is violation.experiment confirmed
is 'causes[0].kind' partition && is 'attributions[0].kind' one
names raft.quorum
ends_with 0 why quorum-count --variant 'count 2' --no-advice --json # a later crash violates it, too
is violation.fault 1 && is 'attributions[0].kind' one
