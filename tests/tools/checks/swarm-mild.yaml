scenario: "Swarm test within the assumptions of the algorithms"
about: |
  In `swarm`, most runs excuse some invariant, or have options that do not declare it. Here no disk loses data, no process
  pauses, no clock jumps or drifts beyond its bound, and the options declare all that they can.
  The workloads include a lock.
extends: ../../../scenarios/swarm.yaml

# The lease and the lock are just long enough for lease_exclusive, so a holder that stays a little too long violates it.
lease: {lease_duration: 3s, renew_deadline: 1s, retry_period: 300ms, request_timeout: 200ms}
lock: {ttl: 1s, renew_deadline: 999ms}
workload: {hold: 100ms, lock_lease: 500ms}

chaos:
  kinds: [crash, restart, stop, partition, isolate, block, hold, loss, duplicate, latency, slow, transfer, forget_leader, load,
          disk_stall, rolling_restart, kill, unhealthy, campaign, busy, hang]

# A list replaces the values of `swarm`.
draw:
  heal: [all]
  cluster.nodes: [3, 4, 5]
  faults:
    - []
    - [{at: 0s, loss: 2%}]
    - [{at: 0s, loss: 20%}]
    - [{at: 0s, latency: "pareto(1ms, 1.5)"}]
  network.loss: [0%]
  network.latency: [1ms, "uniform(1ms, 10ms)"]
  clock.drift: [0ppm, 200ppm]
  clock.offset: [0s, -2s..2s]
  disk.sync: [0s, 1ms, "uniform(1ms, 5ms)"]
  disk.lie: [0%]
  workload.kind: [operations, lock]
  workload.interval: [100ms]
  workload.guard: [fencing, quorum]

  raft.rules: {paper: 2, etcd: 1}
  raft.leader_lease: [true]
  raft.replication: [true]
  bully.require_majority: [true]
  bully.quorum_lease: [always]
  bully.takeover: [true]
  bully.message_delay: [50ms, 100ms]
  lease.release_on_cancel: [false]
  lease.expiry: [observed]
  viewstamped_replication.leader_lease: [true]
