scenario: "Swarm test of the lock: each seed draws its store, its clients and its faults"
about: |
  This scenario searches for bugs in `algorithm: lock`, as `swarm` does for the other algorithms.
  A run fails if it violates an invariant, unless a broken assumption excuses that.

      conclave sweep swarm-locks --seeds 1..10000

  The options decide which invariants a run checks. Clients with a mistake guarantee little, so
  they are drawn less often. A volatile key needs a single store, so it is not drawn; test it with
  `conclave sweep swarm-systems --set system=redis_lock`.
duration: 30s
settle: 40s
cluster:
  nodes: 3
algorithm: lock
lock: {store_election_timeout: 300ms..600ms}

workload: {interval: 200ms}

chaos:
  faults: 40
  subset: true
  for: timeouts
  kinds: [crash, kill, restart, stop, pause, partition, isolate, block, hold, loss, duplicate, latency, slow, clock_jump,
          clock_drift, disk_stall, transfer, forget_leader, load, rolling_restart, unhealthy, campaign, busy, hang]

draw:
  heal: [all, core]
  cluster.nodes: {2: 2, 3: 3, 5: 2, 9: 1}
  faults:
    - []
    - []
    - [{at: 0s, loss: 20%}]
    - [{at: 0s, latency: "pareto(10ms, 1.2)"}]
    - [{every: 1s..5s, for: 10ms..1s, crash: store_leader}]
    - [{every: 2s..6s, for: 1s..3s, isolate: leader}]
    - [{every: 5s..15s, wipe: store_leader}]
  network.transport: [datagram, tcp]
  network.latency: [1ms, "uniform(1ms, 10ms)", "lognormal(3ms, 0.4)"]
  clock.drift: {0ppm: 2, 200ppm: 4, 5000ppm: 1}
  clock.offset: [0s, -2s..2s]
  disk.sync: [0s, 1ms, "uniform(1ms, 40ms)"]
  disk.lie: {0%: 9, 20%: 1}
  workload.guard: [none, fencing]
  chaos.faults: [10, 40, 80]

  lock.ttl: {1s: 6, 2s: 3, 0s: 1}
  # 999ms is just short enough for lease_exclusive with a TTL of 1s.
  lock.renew_deadline: {0s: 2, 999ms: 2, 1400ms: 1}
  lock.renew_interval: [300ms, 600ms]
  lock.retry_interval: [50ms, 200ms]
  lock.lock_delay: {0s: 2, 500ms: 1}
  lock.watch: [true, false]
  lock.stored_as: {session: 4, key: 1, connection: 1}
  lock.steps_down: {at_deadline: 12, at_first_error: 1, when_refused: 1, never: 1}
  lock.renewal_checks_owner: {true: 11, false: 1}
  lock.release_checks_owner: {true: 11, false: 1}
  lock.store: [single, replicated]
  lock.queue: {false: 3, true: 1}
  lock.changes_server: {when_unanswered: 4, when_disconnected: 1, never: 1}
  lock.holder_watches: {false: 3, true: 1}
  lock.watch_timeout: [100ms..2s]
  lock.failover_restarts_delay: [true, false]
  lock.answer_deadline: {0s: 7, 900ms..1100ms: 1}
  lock.forward_timeout: [0s, 700ms]
