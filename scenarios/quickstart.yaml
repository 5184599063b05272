scenario: Quick start, five servers lose their leader, then their network
about: |
  This is a first scenario to run, copy and change. Five Raft servers in one data centre lose
  their leader three times: the leader crashes, is isolated, and is paused. Look at the four
  expectations and at `downtime`.

  The scenario expects four things: the algorithm violates no invariant
  (`safety_violations`), a leader exists for 90 % of the time, each election takes less than
  10 s, and no write of a stale leader is accepted. Raft meets all of them.

  Try other options and algorithms:

      conclave run quickstart --set raft.election_timeout=50ms..100ms
      conclave run quickstart --set algorithm=bully

  A FAIL of another algorithm is a result, not an error. Bully has the fastest failover,
  but also split brain. `lease`, `kafka_controller`,
  `zookeeper_recipe`, `mongodb`, `kraft` and `health_check` have timeouts of seconds, so a
  leader exists for less than 90 % of the time. A fault that comes before the first election
  has no target: MongoDB has its first leader after 10 s. `compare-all` gives every algorithm
  enough time.
duration: 27s
settle: 8s
seed: 42

cluster:
  nodes: 5

algorithm: raft

network:
  latency: uniform(1ms, 5ms)
  loss: 0.5%

workload:
  interval: 100ms

faults:
  - {at: 5s, for: 4s, crash: leader}
  - {at: 12s, for: 3s, isolate: leader}
  - {at: 20s, for: 2s, pause: leader}

expect:
  - safety_violations == 0
  - availability >= 90%
  - election_time.max < 10s
  - stale_writes == 0
