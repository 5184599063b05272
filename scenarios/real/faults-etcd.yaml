scenario: "Comparison with etcd's raft: nine faults"
about: |
  This scenario compares our Raft with `rules: etcd` and etcd's unmodified raft 3.4.23. Look at
  `elections` and `client_availability`. results/accuracy.md has the results.

  The faults are those that users of etcd report: short silences of the leader, a member
  that returns, an isolated leader, lossy links, and a disk that is slow or finishes no
  write. Since version 3.5, etcd uses pre-vote.
  The library alone does not shorten the first timeout of a server (`initial_tick_advance`).
duration: 10m
settle: 10s
seed: 1
cluster: {nodes: 3}
algorithm: raft
raft: {rules: etcd, initial_tick_advance: false, election_timeout: 1s..2s, heartbeat_interval: 100ms, check_quorum: true, pre_vote: true, stop_transfers: true}
etcd_raft: {pre_vote: true}
network: {latency: "uniform(1ms, 3ms)"}
disk: {sync: 5ms}
workload: {interval: 100ms, guard: quorum}
expect:
  - safety_violations == 0
variants:
  - {name: "leader crashes: raft", set: {faults: [{every: 60s, for: 10s, crash: leader}]}}
  - {name: "leader crashes: etcd", set: {algorithm: etcd_raft, faults: [{every: 60s, for: 10s, crash: leader}]}}
  - {name: "leader silent for 1.2 s: raft", set: {faults: [{every: 30s, for: 1200ms, pause: leader}]}}
  - {name: "leader silent for 1.2 s: etcd", set: {algorithm: etcd_raft, faults: [{every: 30s, for: 1200ms, pause: leader}]}}
  - {name: "member returns: raft", set: {raft.election_timeout: 15s..30s, raft.heartbeat_interval: 3s, faults: [{at: 60s, for: 60s, isolate: follower}]}}
  - {name: "member returns: etcd", set: {algorithm: etcd_raft, etcd_raft.tick_interval: 3s, etcd_raft.election_ticks: 5, faults: [{at: 60s, for: 60s, isolate: follower}]}}
  - {name: "leader isolated: raft", set: {faults: [{every: 60s, for: 10s, isolate: leader}]}}
  - {name: "leader isolated: etcd", set: {algorithm: etcd_raft, faults: [{every: 60s, for: 10s, isolate: leader}]}}
  - {name: "partial partition: raft", set: {faults: [{every: 60s, for: 20s, partition: {bridge: n2}}]}}
  - {name: "partial partition: etcd", set: {algorithm: etcd_raft, faults: [{every: 60s, for: 20s, partition: {bridge: n2}}]}}
  - {name: "lossy links: raft", set: {faults: [{at: 5s, transfer: n1}, {at: 10s, for: 9m, loss: 40%, of: n1}]}}
  - {name: "lossy links: etcd", set: {algorithm: etcd_raft, faults: [{at: 5s, transfer: n1}, {at: 10s, for: 9m, loss: 40%, of: n1}]}}
  - {name: "slow disk: raft", set: {faults: [{every: 120s, for: 20s, slow: leader, by: 800x}]}}
  - {name: "slow disk: etcd", set: {algorithm: etcd_raft, faults: [{every: 120s, for: 20s, slow: leader, by: 800x}]}}
  - {name: "stalled disk: raft", set: {faults: [{every: 55s..65s, for: 10s, disk_stall: leader}]}}
  - {name: "stalled disk: etcd", set: {algorithm: etcd_raft, faults: [{every: 55s..65s, for: 10s, disk_stall: leader}]}}
  - {name: "rolling restart: raft", set: {faults: [{at: 60s, rolling_restart: all, for: 3s, pause_between: 10s}]}}
  - {name: "rolling restart: etcd", set: {algorithm: etcd_raft, faults: [{at: 60s, rolling_restart: all, for: 3s, pause_between: 10s}]}}
  - {name: "leader crashes, no pre-vote: raft", set: {raft.pre_vote: false, faults: [{every: 60s, for: 10s, crash: leader}]}}
  - {name: "leader crashes, no pre-vote: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, faults: [{every: 60s, for: 10s, crash: leader}]}}
  - {name: "leader silent for 1.2 s, no pre-vote: raft", set: {raft.pre_vote: false, faults: [{every: 30s, for: 1200ms, pause: leader}]}}
  - {name: "leader silent for 1.2 s, no pre-vote: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, faults: [{every: 30s, for: 1200ms, pause: leader}]}}
  - {name: "member returns, no pre-vote: raft", set: {raft.election_timeout: 15s..30s, raft.heartbeat_interval: 3s, raft.pre_vote: false, faults: [{at: 60s, for: 60s, isolate: follower}]}}
  - {name: "member returns, no pre-vote: etcd", set: {algorithm: etcd_raft, etcd_raft.tick_interval: 3s, etcd_raft.election_ticks: 5, etcd_raft.pre_vote: false, faults: [{at: 60s, for: 60s, isolate: follower}]}}
  - {name: "leader isolated, no pre-vote: raft", set: {raft.pre_vote: false, faults: [{every: 60s, for: 10s, isolate: leader}]}}
  - {name: "leader isolated, no pre-vote: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, faults: [{every: 60s, for: 10s, isolate: leader}]}}
  - {name: "partial partition, no pre-vote: raft", set: {raft.pre_vote: false, faults: [{every: 60s, for: 20s, partition: {bridge: n2}}]}}
  - {name: "partial partition, no pre-vote: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, faults: [{every: 60s, for: 20s, partition: {bridge: n2}}]}}
  - {name: "lossy links, no pre-vote: raft", set: {raft.pre_vote: false, faults: [{at: 5s, transfer: n1}, {at: 10s, for: 9m, loss: 40%, of: n1}]}}
  - {name: "lossy links, no pre-vote: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, faults: [{at: 5s, transfer: n1}, {at: 10s, for: 9m, loss: 40%, of: n1}]}}
  - {name: "slow disk, no pre-vote: raft", set: {raft.pre_vote: false, faults: [{every: 120s, for: 20s, slow: leader, by: 800x}]}}
  - {name: "slow disk, no pre-vote: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, faults: [{every: 120s, for: 20s, slow: leader, by: 800x}]}}
  - {name: "stalled disk, no pre-vote: raft", set: {raft.pre_vote: false, faults: [{every: 55s..65s, for: 10s, disk_stall: leader}]}}
  - {name: "stalled disk, no pre-vote: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, faults: [{every: 55s..65s, for: 10s, disk_stall: leader}]}}
  - {name: "rolling restart, no pre-vote: raft", set: {raft.pre_vote: false, faults: [{at: 60s, rolling_restart: all, for: 3s, pause_between: 10s}]}}
  - {name: "rolling restart, no pre-vote: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, faults: [{at: 60s, rolling_restart: all, for: 3s, pause_between: 10s}]}}
