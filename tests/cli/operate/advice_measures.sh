#!/usr/bin/env bash
# advice_measures.sh CONCLAVE: what the runs have not measured is neither met nor failed.
source "$(dirname "$0")/../../library"
cd "$work"

# A goal on writes gets writes.
echo '{system: kubernetes, duration: 2m, cluster: {nodes: 2}, faults: [{at: 20s, for: 60s, pause: store}]}' >s.yaml
ends_with 1 tune s.yaml --require 'write_outage.max < 30s' --json
is 'requirements[0].verdict' failed
holds "j ->> '\$.requirements[0].worst' > 50"

# No run can measure this one.
ends_with 1 tune s.yaml --set 'faults=[]' --require 'lost_writes == 0' --json
is ruling cannot_tell
is 'goals[0].met' 0
ends_with 1 tune s.yaml --set 'faults=[]' --set 'objectives=[lost_writes < 1/d]' --json
is ruling cannot_tell
ends_with 1 survive s.yaml --set 'faults=[]' --require 'lost_writes == 0'
matches '^Risk +split brain'

# An alternative that the runs measure decides a goal, but only if it is true.
echo '{system: kubernetes, duration: 1m, cluster: {nodes: 2}}' >quiet.yaml
ends_with 0 tune quiet.yaml --require 'elections < 5 or lost_writes == 0' --json
is ruling keep
ends_with 1 tune quiet.yaml --require 'elections < 5 and lost_writes == 0' --json
is ruling cannot_tell
ends_with 1 tune quiet.yaml --require 'elections > 500 or lost_writes == 0' --json
is ruling cannot_tell

# Writes that the adviser adds must not break a limit on messages.
echo '{algorithm: raft, cluster: {nodes: 3}, duration: 30s, expect: [messages_per_second < 100, lost_writes == 0]}' >messages.yaml
ends_with 1 tune messages.yaml --json
is ruling cannot_tell

# The trials of `survive` have writes and failures in any case.
ends_with 0 survive messages.yaml --set 'expect=[]' --require 'lost_writes == 0' --require 'messages < 1000000' \
    --require 'detection_time.max < 5s' --set cluster.nodes=5 --set raft.check_quorum=true

# A lease that outlasts the run only hides the failover.
ends_with 1 tune s.yaml --set 'faults=[{at: 40s..60s, crash: leader}]' --set 'expect=[leader_changes == 0]' --json
is ruling no_cure
is cures '[]'

# Only TCP's keep-alive ends this lock.
echo '{system: postgres_lock, duration: 1m, cluster: {nodes: 2}, network: {keep_alive: 2m}}' >s.yaml
ends_with 0 survive s.yaml --json
holds "(SELECT value ->> 'outcome' FROM json_each(j, '\$.failures') WHERE value ->> 'failure' = 'store') = 'down'"
ends_with 0 tune s.yaml --require 'write_outage.max < 5m' --json
is ruling keep
is 'requirements[0].verdict' passed
holds "j ->> '\$.requirements[0].worst' > 180"
ends_with 1 tune s.yaml --set network.keep_alive=4m --ride-out 10m --json
is ruling no_cure
ends_with 0 tune s.yaml --set network.keep_alive=4m --set 'cluster.machines={a: [n1], b: [n2], c: [s1]}' --json
holds "j -> 'findings' LIKE '%No recovery (s1 lost)%'"

# An isolated holder keeps writing.
ends_with 0 survive s.yaml --set network.keep_alive=4m --json
holds "(SELECT NOT value ->> 'stuck' FROM json_each(j, '\$.rides_out') WHERE value ->> 'hiccup' = 'cut')"

# The margin of a fix has a larger clock jump.
echo '{system: redis_lock, redis_lock: {stored_as: key, sleep: 1}, duration: 3m, cluster: {nodes: 2},
  workload: {guard: fencing}, faults: [{at: 1m..2m, clock_jump: store, by: 25s}], expect: [leader_changes == 0]}' >s.yaml
ends_with 0 tune s.yaml --json
ends_with 0 run s.yaml --seeds 1..20 --set "$(json 'set[0]')" --set faults.0.by=37500ms

# A fault without an end cannot be more severe.
echo '{algorithm: raft, raft: {check_quorum: false}, duration: 10s, cluster: {nodes: 3},
  faults: [{at: 3s..4s, isolate: leader, direction: in}]}' >s.yaml
ends_with 0 tune s.yaml
says 'check_quorum=true'
omits 'times as severe'

# A timeout that leaves no time for any election meets no goal on elections.
raft='algorithm: raft, cluster: {nodes: 3}, duration: 10s'
echo "{$raft, raft: {pre_vote: true, check_quorum: true, election_timeout: 1s..2s}, network: {latency: 40ms}}" >s.yaml
ends_with 1 tune s.yaml --require 'election_time.max < 60ms' --json
is ruling no_cure

# Nothing happens that these goals could measure, or their metric is always 0. Without an outage, a limit on outages is met.
echo "{$raft, raft: {pre_vote: true, check_quorum: true}}" >s.yaml
for goal in 'detection_time.max < 100ms' 'messages_per_reelection < 1'; do
    ends_with 1 tune s.yaml --require "$goal" --json
    is ruling cannot_tell
done
ends_with 1 tune s.yaml --require 'stale_writes == 0' --require 'messages < 100000' --json
is ruling cannot_tell
for goal in 'downtime.max < 5s' 'failover_time.max < 5s' 'elections + stale_writes < 3' 'stale_writes == 0'; do
    ends_with 0 tune s.yaml --require "$goal" --json
    is ruling keep
done

# The runs end before the outage can reach the limit of --for. Only a one-time fault extends them.
echo '{system: kubernetes, cluster: {nodes: 3}, duration: 1m, faults: [{at: 50s, every: 1m, for: 30s, crash: leader}]}' >s.yaml
ends_with 1 tune s.yaml --for 'downtime.max > 12s' --json
is ruling cannot_tell
ends_with 0 tune s.yaml --set 'faults=[{at: 50s, crash: leader}]' --for 'downtime.max > 12s' --json
is ruling choose

# A TTL that outlasts the isolation does not help a failover that is too slow already.
echo '{system: consul_lock, cluster: {nodes: 3}, duration: 200s, faults: [{at: 60s, isolate: leader, for: 60s}]}' >s.yaml
ends_with 1 tune s.yaml --require 'failover_time.max < 20s'
omits 'SessionTTL=([2-9][0-9]|[0-9]{3})'
