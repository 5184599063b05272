scenario: "Comparison with dqlite's raft: nine faults"
about: |
  This scenario compares our Raft with dqlite's unmodified C Raft library 0.15. Look at
  `elections` and `client_availability`. results/accuracy.md has the results.

  dqlite's library decides like etcd's, except that a follower of a leader refuses every vote,
  as in Kafka, and that heartbeats do not wait for the disk. faults-etcd.yaml has the
  same faults for etcd's library.
duration: 10m
settle: 10s
seed: 1
cluster: {nodes: 3}
algorithm: raft
raft: {rules: etcd, initial_tick_advance: false, election_timeout: 1s..2s, heartbeat_interval: 100ms, check_quorum: true, pre_vote: kafka, wait_for_disk: false}
libraft: {election_timeout: 1s, heartbeat_timeout: 100ms, tick_offset: 0ns..100ms, pre_vote: true}
network: {latency: "uniform(1ms, 3ms)"}
disk: {sync: 5ms}
workload: {interval: 100ms, guard: quorum}
expect:
  - safety_violations == 0
variants:
  - {name: "leader crashes: raft", set: {faults: [{every: 60s, for: 10s, crash: leader}]}}
  - {name: "leader crashes: dqlite", set: {algorithm: libraft, faults: [{every: 60s, for: 10s, crash: leader}]}}
  - {name: "leader silent for 1.2 s: raft", set: {faults: [{every: 30s, for: 1200ms, pause: leader}]}}
  - {name: "leader silent for 1.2 s: dqlite", set: {algorithm: libraft, faults: [{every: 30s, for: 1200ms, pause: leader}]}}
  - {name: "member returns: raft", set: {raft.election_timeout: 15s..30s, raft.heartbeat_interval: 3s, faults: [{at: 60s, for: 60s, isolate: follower}]}}
  - {name: "member returns: dqlite", set: {algorithm: libraft, libraft.election_timeout: 15s, libraft.heartbeat_timeout: 3s, libraft.tick_offset: 0ns..3s, faults: [{at: 60s, for: 60s, isolate: follower}]}}
  - {name: "leader isolated: raft", set: {faults: [{every: 60s, for: 10s, isolate: leader}]}}
  - {name: "leader isolated: dqlite", set: {algorithm: libraft, faults: [{every: 60s, for: 10s, isolate: leader}]}}
  - {name: "partial partition: raft", set: {faults: [{every: 60s, for: 20s, partition: {bridge: n2}}]}}
  - {name: "partial partition: dqlite", set: {algorithm: libraft, faults: [{every: 60s, for: 20s, partition: {bridge: n2}}]}}
  - {name: "lossy links: raft", set: {faults: [{at: 5s, transfer: n1}, {at: 10s, for: 9m, loss: 40%, of: n1}]}}
  - {name: "lossy links: dqlite", set: {algorithm: libraft, faults: [{at: 5s, transfer: n1}, {at: 10s, for: 9m, loss: 40%, of: n1}]}}
  - {name: "slow disk: raft", set: {faults: [{every: 120s, for: 20s, slow: leader, by: 800x}]}}
  - {name: "slow disk: dqlite", set: {algorithm: libraft, faults: [{every: 120s, for: 20s, slow: leader, by: 800x}]}}
  - {name: "stalled disk: raft", set: {faults: [{every: 55s..65s, for: 10s, disk_stall: leader}]}}
  - {name: "stalled disk: dqlite", set: {algorithm: libraft, faults: [{every: 55s..65s, for: 10s, disk_stall: leader}]}}
  - {name: "rolling restart: raft", set: {faults: [{at: 60s, rolling_restart: all, for: 3s, pause_between: 10s}]}}
  - {name: "rolling restart: dqlite", set: {algorithm: libraft, faults: [{at: 60s, rolling_restart: all, for: 3s, pause_between: 10s}]}}
