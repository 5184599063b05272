scenario: A follower returns with a higher term, and the leader steps down
about: |
  n1 is cut off for a minute, and becomes a candidate again and again. When n1 returns, its term is higher than the
  leader's, so the leader steps down. Every server has just restarted its election timer, and the timeouts are long.
duration: 4m
seed: 494
cluster: {nodes: 3}
algorithm: raft
phases: fixed
raft: {election_timeout: 15s..30s, heartbeat_interval: 3s, check_quorum: true}
network: {latency: uniform(200us, 1ms)}
workload: {interval: 100ms, guard: quorum}
faults:
  - {at: 60s, for: 60s, isolate: follower}
expect:
  - downtime.max < 5s
  - recovery_time < 5s
  - detection_time.max < 5s
  - detection_time.max < 26s
  - election_time.max < 5s
