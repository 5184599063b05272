scenario: "MongoDB replica set: how long each kind of failover takes"
about: |
  This scenario shows how long a MongoDB replica set is without a primary after different
  faults. Look at `downtime`.

  Three members use MongoDB's own defaults (protocol version 1).

      fault                                               downtime
      the primary steps down, with a handoff              9 ms
      the primary shuts down                              13 ms
      the primary crashes or is isolated                  10.4 s; if an election fails, 21.5 s
      the primary steps down, without a handoff           10 to 11.5 s
      the primary crashes, and one member is an arbiter   17.2 s

    - `priority takeover`: when the member with the highest priority returns, it becomes the
      primary again after 10 to 11.5 s.
    - `arbiter`: the arbiter refuses its vote while it believes that the primary is healthy,
      which is for 10 s after its last successful heartbeat. So the first dry run mostly
      fails. Afterwards, w:majority commits nothing until the crashed member returns, because
      a majority needs both members with data.

  After a crash, clients can write later than `downtime` says: see `write_outage`, and
  `conclave describe mongodb` for the reason. All times are means over 100 seeds.
duration: 120s
settle: 20s
seed: 7

cluster:
  nodes: 3

algorithm: mongodb

network:
  latency: uniform(1ms, 5ms)

disk:
  sync: exponential(2ms)

workload:
  interval: 100ms

faults:
  - {at: 40s..42s, crash: leader}

variants:
  - name: crash
    set: {expect: [safety_violations == 0, downtime.max > 9s, downtime.max < 24s, stale_writes == 0]}
  - name: isolated primary
    set:
      faults: [{at: 40s..42s, for: 40s, isolate: leader}]
      expect: [safety_violations == 0, downtime.max > 9s, downtime.max < 24s, effective_split_brain_time == 0s, stale_writes == 0]
  - name: step-down with handoff
    set:
      faults: [{at: 40s..42s, transfer: follower}]
      expect: [safety_violations == 0, elections == 1, false_failovers == 0, election_time.max < 100ms]
  - name: step-down without
    set:
      mongodb.election_handoff: false
      faults: [{at: 40s..42s, transfer: follower}]
      expect: [safety_violations == 0, false_failovers == 0, availability < 88%]
  - name: shutdown
    set:
      faults: [{at: 40s..42s, for: 20s, stop: leader}]
      expect: [safety_violations == 0, elections == 1, downtime.max < 100ms]
  - name: priority takeover
    set:
      cluster.priorities: {n1: 2, n2: 1}
      faults: [{at: 40s..42s, for: 20s, crash: leader}]
      expect: [safety_violations == 0, elections >= 2, false_failovers == 0]
  - name: arbiter
    set:
      mongodb.arbiters: 1
      expect: [safety_violations == 0, downtime.max > 10s, client_availability < 50%]

expect:
  - safety_violations == 0
