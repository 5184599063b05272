#!/usr/bin/env bash
# advice_smallest.sh CONCLAVE: a fix is no larger than needed, and removes its problem instead of postponing it.
source "$(dirname "$0")/../../library"
cd "$work"

# fix_is KEY=VALUE,…: the settings of the best fix.
fix_is() {
    holds "(SELECT group_concat((value ->> 'key') || '=' || (value ->> 'value')) FROM json_each(j, '\$.cures[0].settings')) = '$1'"
}

# Slow links need no timeout of five round trips, and `needed` has the trial that the next shorter one fails.
echo '{algorithm: raft, cluster: {nodes: 3}, duration: 2m, network: {latency: 70ms..110ms, loss: 0.5%}}' >s.yaml
ends_with 0 why s.yaml --seed 3 --json
fix_is raft.election_timeout=300ms..600ms
is 'cures[0].needed[0].set' '["raft.election_timeout=200ms..400ms"]'
is 'cures[0].needed[0].trial' 'with faults 1.5 times as severe'

# A dependent setting that still fits stays as it is.
echo '{system: kubernetes, cluster: {nodes: 3}, duration: 5m, faults: [{every: 50s..70s, for: 2s..5s, isolate: leader}],
  kubernetes: {leader-elect-lease-duration: 4s, leader-elect-renew-deadline: 3s, leader-elect-retry-period: 1s}}' >s.yaml
ends_with 0 why s.yaml
says 'leader-elect-lease-duration=15 --set kubernetes.leader-elect-renew-deadline=10'
omits retry-period=

# An automatic default is printed as its value.
echo '{algorithm: raft, cluster: {nodes: 5}, duration: 1m, raft: {election_timeout: 150ms..160ms, candidate_timeout: 200ms},
  network: {latency: 10ms}, faults: [{at: 20s..22s, crash: leader}]}' >s.yaml
ends_with 0 why s.yaml --json
fix_is raft.election_timeout=150ms..300ms,raft.candidate_timeout=150ms..300ms

# The end of the run does not shorten the more severe pause.
echo '{system: etcd, cluster: {nodes: 3}, duration: 40s, faults: [{at: 37600ms, for: 2300ms, pause: leader}],
  expect: [leader_changes == 0]}' >s.yaml
ends_with 0 why s.yaml --json
fix_is etcd.election-timeout=4000

# No lease helps against an isolation that never ends.
echo '{system: kubernetes, duration: 100s, cluster: {nodes: 2}, faults: [{at: 60s..70s, isolate: leader}],
  workload: {interval: 1s, guard: fencing}, expect: [elections == 0]}' >s.yaml
ends_with 1 tune s.yaml --json
is ruling no_cure
holds "json_array_length(j, '\$.cures') = 0"

is_large_sample || exit 0

# Nor does it help beside harmless faults that recur, or if the isolation itself may recur.
isolation='{at: 60s..70s, isolate: leader}'
for faults in "$isolation, {every: 20s..30s, for: 10ms, pause: follower}" "$isolation, {every: 1h, for: 10ms, pause: follower}" \
    '{every: 60s..70s, for: 1h, isolate: leader}'; do
    ends_with 1 tune s.yaml --set "faults=[$faults]" --json
    is ruling no_cure
done
# Nor does it help if the isolation recurs often, and lasts beyond the end of the run or until the next one.
for fault in '{every: 20s, for: 1h, isolate: leader}' '{every: 5s, for: 10s, isolate: leader}'; do
    ends_with 1 tune s.yaml --set "faults=[$fault]" --set 'expect=[leader_changes == 0]' --json
    is ruling no_cure
done
# The end of the run cuts off random faults, too. The lease must outlast them, and not only the run.
# `run` does not count a fault that the end cuts off, or that never comes, as tested.
for faults in 'chaos={faults: 1, kinds: [isolate], for: 2m..2m}' 'hiccups=[{pause: all, every: "exponential(1h)", for: 2m}]'; do
    ends_with 1 tune s.yaml --set 'faults=[]' --set "$faults" --json && is ruling choose
    is 'cures[0].settings[0].key' kubernetes.leader-elect-lease-duration
    holds "CAST(j ->> '\$.cures[0].settings[0].value' AS INTEGER) > 120"
done
# The later faults of a longer run do not count against a goal.
ends_with 0 tune s.yaml --set 'faults=[{every: 30s..40s, for: 12s, isolate: leader}, {at: 95s, crash: follower}]' --json
is ruling choose

# False failovers get no margin, so longer pauses are no part of the answer.
echo '{system: mongodb, mongodb: {electionTimeoutMillis: 2000, heartbeatIntervalMillis: 500}, cluster: {nodes: 3},
  duration: 5m, faults: [{every: 50s..70s, for: 2s..4s, pause: leader}]}' >s.yaml
ends_with 0 why s.yaml
matches '^Fix +--set mongodb.electionTimeoutMillis=5000$'
omits '1.5 times as severe'

# `Risk` names a limit on outages that the fix meets only with the faults as written.
echo '{system: consul, consul: {raft_multiplier: 1}, cluster: {nodes: 3}, duration: 2m, expect: [downtime.max < 5s],
  faults: [{at: 20s, for: 50s, crash: follower}, {at: 30s, for: 25s, latency: 400ms..700ms}]}' >s.yaml
ends_with 0 tune s.yaml --vary consul.raft_multiplier=1..3
matches '^Risk +downtime.max < 5s fails with faults 1.5 times as severe, in'

# Without a fix, a goal is said to fail, and a value at the end of its range has untried ones above it.
echo '{system: keepalived, cluster: {nodes: 3}, duration: 150s, workload: {interval: 200ms},
  faults: [{at: 15s, for: 4s, isolate: leader}, {at: 30s, for: 60s, loss: 35%}], expect: [split_brain == 0]}' >s.yaml
ends_with 0 why s.yaml
matches '^No fix .* meets split_brain == 0 without' '^Risk +split_brain == 0 fails, if' 'down_timer_adverts above 10'

# The present settings have the split brain of an isolated leader as often, so it is no cost.
echo '{algorithm: raft, duration: 5m, cluster: {nodes: 3}, workload: {interval: 100ms, acknowledged_by: resource},
  raft: {election_timeout: 30s..32s, heartbeat_interval: 10s, check_quorum: true, follower_lease: false},
  faults: [{at: 100s, for: 100s, block: {between: [leader, follower]}}]}' >s.yaml
ends_with 0 why s.yaml --json
fix_is raft.pre_vote=true
holds "j ->> '\$.cures[0].cost' NOT LIKE '%split brain%'"

# A safety problem that was not asked about adds nothing to the fix, but `review` has its change.
ends_with 0 why quorum-count --variant 'count 2' --json
holds "j -> '\$.cures[0].settings' LIKE '%raft.quorum%' AND j -> '\$.cures[0].settings' NOT LIKE '%guard%'"
ends_with 0 why quorum-count --variant 'count 2' --set raft.pre_vote=true --json # pre-vote halves its downtime
fix_is raft.quorum=majority
ends_with 0 why quorum-count --variant 'count 2' --set phases=fixed --json
fix_is raft.quorum=majority
ends_with 1 review quorum-count --variant 'count 2'
matches '^Option +then .*workload.guard=quorum'

# A fix that works around a setting names it, and the trial that fails if it is only undone.
echo '{system: mongodb, mongodb: {arbiters: 1}, duration: 3m, cluster: {nodes: 3, priorities: {n1: 1, n2: 0}},
  workload: {interval: 250ms}}' >s.yaml
ends_with 0 tune s.yaml
matches '^Cause +priority 0 on n2$' '^Tried +with only equal priorities: lost writes'
echo '{algorithm: raft, duration: 1m, cluster: {nodes: 3, overrides: {n3: {raft.election_timeout: 500ms..1s}}},
  raft: {election_timeout: 3s..6s, heartbeat_interval: 100ms, pre_vote: true, check_quorum: true},
  network: {latency: 1ms, links: [{between: [n3, n1], latency: 600ms}, {between: [n3, n2], latency: 600ms}]}}' >s.yaml
ends_with 0 why s.yaml --json
# More members alone would do only if the new ones had fast links to the remote n3.
fix_is 'cluster.overrides={},cluster.nodes=5'
is 'cures[0].needed[1].set' '["cluster.overrides={}"]'
is 'cures[0].needed[1].trial' 'leader crash'
