#!/usr/bin/env bash
# advice_costs.sh CONCLAVE: `Cost` has what a fix brings, and nothing that the present settings were not tested for.
source "$(dirname "$0")/../../library"
cd "$work"

# The present settings have no leader in the short trials, and recover from a crash only by luck.
echo '{algorithm: raft, raft: {election_timeout: 150ms..151ms}, cluster: {nodes: 5}, network: {latency: 7ms..8ms},
  duration: 30s, faults: [{at: 15s..16s, crash: leader}]}' >s.yaml
in_full 0 why s.yaml --seed 1
says 'raft.election_timeout=150ms..300ms'
omits 'follower isolated' 'no recovery'

# The trial of a longer timeout is longer, so its count needs its time.
echo '{algorithm: lease, lease: {lease_duration: 4s, renew_deadline: 2s, retry_period: 500ms}, cluster: {nodes: 3}, network: {transport: datagram},
  duration: 150s, faults: [{at: 20s, for: 100s, busy: store, delay: "lognormal(700ms, 0.7)"}]}' >s.yaml
ends_with 0 why s.yaml --seed 1
matches '^Risk .*[0-9] in [0-9.]+ min instead of [0-9.]+ in [0-9.]+ s'

# A holder that steps down adds downtime, although less than a failover.
echo '{system: redis_lock, redis_lock: {timeout: 30, renew_interval: 10s, steps_down: never}, cluster: {nodes: 2},
  duration: 4m, workload: {interval: 1s}, faults: [{at: 60s..70s, for: 47s, kill: store}], expect: [split_brain == 0]}' >s.yaml
ends_with 0 why s.yaml
matches '^Cost +the mean time without service of a run rises'
omits Risk
ends_with 0 why s.yaml --json && is 'changes[0].verdict' fix && is 'cures[0].remains' '["outage","leader_changes"]'

# Fencing accepts the writes of a replaced leader until its successor writes.
echo '{system: curator, cluster: {nodes: 3}, duration: 15m, workload: {interval: 5s},
  faults: [{every: 190s..260s, until: 640s, for: 75s..110s, block: {from: store, to: leader}}]}' >s.yaml
ends_with 0,1 tune s.yaml
matches '^Fix .*workload.guard=fencing' '^Cost .*stale writes rises from 0 to'

# A holder that steps down also needs its store.
echo '{system: postgres_lock, postgres_lock: {steps_down: never}, cluster: {nodes: 2}, duration: 3m}' >s.yaml
ends_with 0,1 survive s.yaml
says 'with the fix, it does not survive the loss of the store' 'no recovery (the loss of the store)' 'a partition of at least'
omits 'any length' 'no limit'

# A holder that steps down while its store pauses changes the leader more often.
echo '{system: redis_lock, redis_lock: {timeout: 30, renew_interval: 10s, steps_down: never}, cluster: {nodes: 2},
  duration: 6m, workload: {interval: 1s}, expect: [split_brain == 0],
  faults: [{every: 90s..100s, for: 47s, pause: store}, {at: 30s, for: 40s, isolate: leader}]}' >s.yaml
ends_with 0 tune s.yaml
says 'redis_lock.steps_down=at_deadline --set redis_lock.timeout=70' 'the bug remains'
# That timeout avoids it, and the downtime. With another preference, it is not worth a change.
ends_with 0 tune s.yaml --prefer messages
says redis_lock.steps_down=at_deadline 'the mean number of leader changes rises'

# VRRP routers that take over at once leave no stale writes, so the fix needs no more routers and adds no leader changes.
echo '{system: keepalived, cluster: {nodes: 3}, duration: 77445ms, workload: {interval: 403ms}, expect: [stale_writes == 0],
  faults: [{every: 16134ms..22588ms, until: 54857ms, for: 6454ms..9681ms, crash: leader}]}' >s.yaml
ends_with 0,1 tune s.yaml
says keepalived.track_script=true
omits cluster.nodes 'the mean number of leader changes rises'
