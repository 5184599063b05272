scenario: "Every algorithm in one cluster: a crash, an isolation, a pause, a restart"
about: |
  This scenario runs every algorithm that has a failover, with the same five servers, network and
  faults. Look at `downtime`, `effective_split_brain_time` (the time in which two leaders
  could commit) and `messages_per_second`.

  Each algorithm uses its defaults, with two exceptions:
    - The guard of the workload is the best that the algorithm supports. Algorithms with a
      quorum commit their operations (`quorum`). Algorithms that issue fencing tokens use them
      (`fencing`). The others have no guard (`none`).
    - The operator of `manual_failover` reacts within one to three minutes. The default is 5
      to 30 minutes.

  The run takes half an hour, so that leases and the operator have enough time. Each fault
  comes at a random instant within 30 s, because its effect depends on the phase of the
  timers.
duration: 30m
settle: 5m
seed: 1

cluster:
  nodes: 5

algorithm: raft

network:
  latency: uniform(1ms, 5ms)

clock:
  drift: 100ppm

workload:
  interval: 200ms
  guard: quorum

faults:
  - {at: 300s..330s, for: 5m, crash: leader}
  - {at: 720s..750s, for: 5m, isolate: leader}
  - {at: 1200s..1230s, for: 30s, pause: leader}
  - {at: 1500s..1530s, for: 1m, stop: leader}

variants:
  - {name: raft, set: {algorithm: raft}}
  - {name: raft with pre-vote, set: {algorithm: raft, raft.pre_vote: true, raft.check_quorum: true}}
  - {name: hashicorp_raft, set: {algorithm: hashicorp_raft}}
  - {name: viewstamped_replication, set: {algorithm: viewstamped_replication}}
  - {name: ballot_leader_election, set: {algorithm: ballot_leader_election}}
  - {name: kraft, set: {algorithm: kraft}}
  - {name: mongodb, set: {algorithm: mongodb}}
  - {name: fast_leader_election, set: {algorithm: fast_leader_election}}
  - {name: hierarchical, set: {algorithm: hierarchical}}
  - {name: zookeeper_recipe, set: {algorithm: zookeeper_recipe, workload.guard: fencing}}
  - {name: kafka_controller, set: {algorithm: kafka_controller, workload.guard: fencing}}
  - {name: lease, set: {algorithm: lease, workload.guard: fencing}}
  - {name: redis_sentinel, set: {algorithm: redis_sentinel, workload.guard: fencing}}
  - {name: bully, set: {algorithm: bully, workload.guard: none}}
  - {name: invitation, set: {algorithm: invitation, workload.guard: none}}
  - {name: ring, set: {algorithm: ring, workload.guard: none}}
  - {name: hirschberg_sinclair, set: {algorithm: hirschberg_sinclair, workload.guard: none}}
  - name: vrrp
    set: {algorithm: vrrp, workload.guard: none, cluster.priorities: {n1: 140, n2: 130, n3: 120, n4: 110, n5: 100}}
  - {name: health_check, set: {algorithm: health_check, workload.guard: none}}
  - name: manual_failover
    set: {algorithm: manual_failover, workload.guard: none, manual_failover.reaction_time: 1m..3m}
  - {name: patroni, set: {algorithm: patroni, workload.guard: fencing}}
  - {name: lock, set: {algorithm: lock, workload.guard: fencing}}

expect:
  - safety_violations == 0
