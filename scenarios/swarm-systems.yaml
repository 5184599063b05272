scenario: "Swarm test of the systems: each seed draws a system, its version and its faults"
about: |
  This scenario searches for bugs in the models of real systems, as `swarm` does for the
  algorithms. A run fails if it violates an invariant, unless a broken assumption excuses that.

      conclave sweep swarm-systems --seeds 1..10000

  The systems run with their own timeouts and their own transport, which is TCP for all but
  keepalived. All kinds of faults occur, except for changes of the members.
duration: 3m
settle: 6m
cluster:
  nodes: 3
system: etcd

network: {latency: 1ms}
workload: {interval: 1s}

chaos:
  faults: 30
  subset: true
  for: timeouts
  kinds: [crash, kill, restart, stop, pause, partition, isolate, block, hold, loss, duplicate, latency, slow, clock_jump,
          clock_drift, transfer, forget_leader, load, disk_stall, rolling_restart, unhealthy, campaign, busy, hang]

draw:
  system: {consul 1.19: 1, consul 1.20: 1, consul 1.22: 1, curator: 3, etcd 3.4: 1, etcd 3.5: 1, etcd 3.6: 1, etcd 3.7: 1,
           kafka 3.3: 1, kafka 3.7: 1, kafka 4.3: 1, kafka 4.0: 1, kafka 4.1: 1, kafka_zookeeper 2.4: 1,
           kafka_zookeeper 2.5: 1, kafka_zookeeper 3.9: 1, keepalived: 3, kubernetes: 3, mongodb: 3, nomad 1.8: 1,
           nomad 1.9: 1, nomad 2.0: 1, patroni 3.0.2: 1, patroni 3.0.3: 1, patroni 3.2: 1, patroni 4.1: 1, redis_sentinel: 3,
           vault 1.17: 1, vault 1.18: 1, vault 1.21: 1, vault 2.0: 1, zookeeper: 3}
  heal: [all, core]
  cluster.nodes: {2: 1, 3: 4, 4: 1, 5: 2}
  faults:
    - []
    - []
    - [{at: 0s, loss: 5%}]
    - [{every: 30s..60s, for: 5s..30s, disk_stall: all}]
    - [{every: 30s..90s, wipe: random}]
  network.latency: [200us, "uniform(1ms, 10ms)", "lognormal(3ms, 0.4)"]
  clock.drift: [0ppm, 100ppm]
  disk.sync: [0s, 1ms, "exponential(3ms)"]
  workload.guard: [none, fencing, quorum]

  curator.store: [single, replicated]
  kafka_zookeeper.store: [single, replicated]
  keepalived.nopreempt: [false, true]
  keepalived.track_script: {true: 3, false: 1}
  keepalived.vrrp_script.fall: [1, 3]
  keepalived.vrrp_script.weight: [0, 20, -20]
  kubernetes.store: [single, replicated]
  mongodb.chainingAllowed: [true, false]
  mongodb.electionTimeoutMillis: [500, 2500, 10000]
  patroni.failsafe_mode: [false, true]
  patroni.store: [single, replicated]
  redis_sentinel.down-after-milliseconds: [5000]
  redis_sentinel.failover-timeout: [10000]
