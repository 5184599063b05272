scenario: Rolling restart, with and without leadership transfer
about: |
  This scenario shows that a leadership transfer shortens a rolling restart. Look at
  `availability`.

  An upgrade stops and restarts five servers, one after the other.

    - `plain`: the leader stops without a transfer. The cluster has no leader for an election
      timeout.
    - `transfer`: the leader hands over before it stops (TimeoutNow; Ongaro 2014, section
      3.10). The cluster has no leader for one round trip.
duration: 60s
settle: 5s
seed: 11

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 1s..2s
  heartbeat_interval: 200ms

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 50ms

faults:
  - {at: 10s, for: 3s, stop: n1}
  - {at: 18s, for: 3s, stop: n2}
  - {at: 26s, for: 3s, stop: n3}
  - {at: 34s, for: 3s, stop: n4}
  - {at: 42s, for: 3s, stop: n5}

variants:
  - {name: plain, set: {raft.stop_transfers: false}}
  - {name: transfer, set: {raft.stop_transfers: true}}

expect:
  - safety_violations == 0
  - availability >= 85%
  - sometimes: availability >= 97.5%
