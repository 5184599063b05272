scenario: "Swarm test of members that come and go"
about: |
  This scenario searches for bugs in membership changes. No run may violate an invariant.
  Each seed draws the rules (Raft's thesis, etcd, or hashicorp/raft with or without
  autopilot), the cluster, the requests of an operator, and other faults.

      conclave sweep swarm-members --seeds 1..10000
duration: 20s
settle: 15s
cluster: {nodes: 3, spares: 2}
algorithm: raft
raft: {election_timeout: 150ms..300ms, heartbeat_interval: 50ms}
hashicorp_raft: {heartbeat_timeout: 150ms, election_timeout: 150ms, leader_lease_timeout: 75ms, commit_timeout: 20ms,
                 retransmission: 50ms, autopilot_interval: 300ms, server_stabilization_time: 300ms, dead_server_after: 400ms}
workload: {interval: 100ms, guard: quorum}
chaos:
  faults: 60
  subset: true
  for: timeouts
  kinds: [crash, restart, stop, pause, partition, isolate, block, hold, loss, duplicate, latency, slow, transfer, kill,
          disk_stall, add_member, promote_member, remove_member, clock_jump, clock_drift, forget_leader, load,
          rolling_restart, unhealthy, campaign, busy, hang]
draw:
  algorithm: {raft: 2, hashicorp_raft: 1}
  heal: [all, core]
  cluster.nodes: {1: 1, 2: 1, 3: 3, 4: 3, 5: 2}
  cluster.spares: [1, 2, 4]
  cluster.catch_up: {0s: 2, 100ms: 1, 1s: 1}
  faults:
    - []
    - [{every: 1s..4s, add_member: spare}, {every: 1s..5s, remove_member: random}]
    - [{every: 1s..3s, add_member: spare, as: learner}, {every: 1s..3s, promote_member: learner},
       {every: 2s..6s, remove_member: random}]
    - [{every: 2s..10s, wipe: random}]
    # Frequent requests, and isolated leaders with changes that only they know.
    - [{every: 50ms..400ms, add_member: spare}, {every: 100ms..900ms, remove_member: follower},
       {every: 300ms..700ms, for: 300ms..900ms, partition: halves}]
    - [{every: 100ms..500ms, add_member: spare}, {every: 200ms..800ms, remove_member: random},
       {every: 10ms..100ms, for: 100ms..400ms, isolate: leader}, {at: 0s, loss: 20%}]
  network.transport: {datagram: 3, tcp: 1}
  network.latency: [1ms, "uniform(1ms, 10ms)", "exponential(2ms)"]
  disk.sync: [0s, 1ms, "exponential(3ms)"]
  disk.lie: {0%: 9, 20%: 1}
  raft.rules: [paper, etcd]
  raft.pre_vote: [false, true]
  raft.check_quorum: [false, true]
  raft.stop_transfers: [false, true]
  raft.timeouts: {randomized: 10, phi_accrual: 1, dynatune: 1}
  raft.strict_reconfig_check: {false: 2, true: 1}
  hashicorp_raft.pre_vote: [false, true]
  hashicorp_raft.stop_transfers: [false, true]
  hashicorp_raft.autopilot: {false: 1, true: 2}
  hashicorp_raft.gossip: [false, true]
