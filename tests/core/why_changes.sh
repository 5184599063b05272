#!/usr/bin/env bash
# why_changes.sh CONCLAVE: the table of changes that ends `why`, and a sample of `./bootstrap changes`.
source "$(dirname "$0")/../library"
cd "$root/tests/changes/cases"

why() { ends_with 0 why "$@" --json; }
best() { is 'changes[0].verdict' "$1" && is 'changes[0].set[0]' "$2"; }
no_rows() { is changes_tried.outcome "$1" && is changes '[]' && is cures '[]'; }

# A switch comes before a longer timeout, and the printed command repeats its row.
ends_with 0 why raft-two-faults.yaml
matches '^Fix +raft.pre_vote=true ' '^Trade-off +raft.election_timeout='
downtime=$(awk '/^Fix/ { print $3, $4 }' "$work/out")
read -ra command < <(sed -n 's/^Repeat: conclave //p' "$work/out")
ends_with 0 "${command[@]}"
matches "downtime +$downtime per run"
ends_with 0 run "$root/scenarios/latency-storm.yaml" --seeds 1..5
matches 'election storms .*; 1.2 per run$'

# Timeouts grow from the user's values, and the slower failover is their cost.
why raft-paused-leaders.yaml
best trade_off raft.election_timeout=12s..24s
holds "j ->> '\$.cures[0].cost' LIKE 'failover after a crash%'"
omits 'raft.rules='
why raft-busy.yaml
best trade_off raft.election_timeout=4s..8s
why raft-busy.yaml --set 'raft={}' --set failure_timeout=1s
says '"failure_timeout='

# Fencing is no fix for a storm.
why bully-loss.yaml
omits 'guard=fencing'
says bully.detection_timeout=

# To turn a protection off is no fix. Five nodes keep their quorum, whichever two crash.
why bully-no-quorum.yaml
best fix cluster.nodes=5
omits require_majority
ends_with 0 why bully-no-quorum.yaml
says 'hit the leader less often' 'not fixed: downtime'

# The probe finds a split brain that the scenario does not exercise.
why curator-store.yaml
best trade_off curator.on_disconnect=act
omits 'arrived too late' # a message of the start is no part of the chain
why bully-takeover.yaml
best fix bully.takeover=false

# With five nodes, `crash: n3` only hits a follower. The answer names the problem that the table is about.
ends_with 0 why bully-takeover.yaml
omits cluster.nodes=
matches '^(Run)? +Leader changes: 18'

# One lucky seed does not show that nothing helps.
why raft-two-faults.yaml --set 'faults=[{at: 10s, crash: leader}]' --set raft.election_timeout=150ms..158ms --seed 12
is 'changes[0].set[0]' raft.election_timeout=150ms..300ms

# A change that keeps the leader helps, although the pause itself remains as downtime.
incidents=$root/tests/transcripts/scenarios
why "$incidents/operator-slow-api.yaml"
best trade_off kubernetes.leader-elect-lease-duration=60
why kafka-pauses.yaml
is 'changes[0].verdict' trade_off
says fetch.timeout.ms=

# A row shows what it leaves, and its figures read as those of `run`.
ends_with 0 why etcd-two-faults.yaml
matches '^Fix +etcd.pre-vote=true +0 +none +[0-9.]+ s ' '^ +not fixed: spurious elections$'
ends_with 0 why "$incidents/etcd-two-of-four.yaml"
matches 'as written \(mean\) +≥ 40 s '
ends_with 0 why bully-takeover.yaml --set duration=20s --set 'workload={interval: 200ms}' --set 'faults=[{at: 5s, for: 5s, isolate: leader}]'
matches '^Fix +workload.guard=fencing +none '

# A timeout that delays the first leader until after its crash has fixed nothing.
why raft-two-faults.yaml --set 'faults=[{at: 1s, crash: leader}]'
no_rows judged

# Any change avoids a rare problem.
rare=(raft-two-faults.yaml --set duration=5s --set 'faults=[{when: any leads, chance: 0.5%, for: 2s, isolate: n1}]')
ends_with 0,1 run "${rare[@]}" --runs 600 --json
seed=$(json 'scenarios[0].summary[0].worst_seed')
why "${rare[@]}" --seed "$seed"
no_rows rare
ends_with 0 why "${rare[@]}" --seed "$seed"
says 'No verdict' 'of 40 runs' 'untested' raft.pre_vote=true

# The guards.
why raft-two-faults.yaml --set 'observed={changes: 2, two_leaders: 20s}'
no_rows other_incident
why raft-paused-leaders.yaml --set 'assumed={raft.election_timeout: 3s..6s}'
no_rows guessed
why "$(find "$root/scenarios" -name quorum-count.yaml)" --variant 'count 2'
is 'changes[0].set[0]' raft.quorum=majority
omits 'election_timeout='

# `tune` and `review` have the same switches, and scale the user's timeouts.
tune() { ends_with 0 tune "$@" --json; }
tune bully-takeover.yaml
is 'cures[0].settings[0].key' bully.takeover
tune raft-paused-leaders.yaml
is 'cures[0].settings[0].key' raft.election_timeout
tune curator-store.yaml
is ruling trade
is 'cures[0].settings[0].key' curator.on_disconnect
# Beyond the sensible range, the table still has a row.
tune raft-paused-leaders.yaml --set raft.election_timeout=1s..2s --set raft.heartbeat_interval=200ms --set faults.0.for=5s
is ruling trade
omits 'changes helps'
# One problem does not hide the fix of another one.
for asked in tune review; do
    ends_with 0,1 $asked raft-storm-and-crashes.yaml
    says '5 members instead of 3, pre_vote true'
done
tune raft-two-faults.yaml --set 'faults=[]' --set duration=2s --set 'objectives=[elections_without_crash < 1/d]'
is ruling cannot_tell
omits Keep

if installed python3; then python3 -B ../changes.py "$conclave" 9..12; fi
