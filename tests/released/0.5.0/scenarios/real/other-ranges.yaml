scenario: "Comparison with production libraries: more timeouts of figure 16"
about: |
  This scenario adds election timeouts of 100 to 200 ms and of 25 to 50 ms to
  leader-crash.yaml and etcd-leader-crash.yaml. Look at `downtime`.

  Together, the three scenarios cover all five ranges from T to 2T in the Raft paper's figure
  16. The narrower ranges of the figure, such as 150 to 155 ms, are impossible with both
  libraries: they always draw their timeouts from T to 2T.

  A heartbeat is sent every T/2. If T is 25 ms, it is sent every 12 ms, because dqlite's
  library counts whole milliseconds.
duration: 6s
settle: 0s
seed: 1
cluster: {nodes: 5}
algorithm: raft
network: {latency: "uniform(1ms, 5ms)"}
faults:
  - {at: 2s..3s, crash: leader}
expect:
  - safety_violations == 0
variants:
  - {name: "100 ms: raft", set: {raft.pre_vote: false, raft.election_timeout: 100ms..200ms, raft.heartbeat_interval: 50ms}}
  - {name: "100 ms: raft, pre-vote thesis", set: {raft.pre_vote: thesis, raft.election_timeout: 100ms..200ms, raft.heartbeat_interval: 50ms}}
  - {name: "100 ms: raft, pre-vote kafka", set: {raft.pre_vote: kafka, raft.election_timeout: 100ms..200ms, raft.heartbeat_interval: 50ms}}
  - {name: "100 ms: libraft", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 100ms, libraft.heartbeat_timeout: 50ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..50ms}}
  - {name: "100 ms: libraft, 1 ms", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 100ms, libraft.heartbeat_timeout: 50ms, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms}}
  - {name: "100 ms: libraft, pre-vote", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 100ms, libraft.heartbeat_timeout: 50ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..50ms}}
  - {name: "100 ms: libraft, pre-vote, 1 ms", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 100ms, libraft.heartbeat_timeout: 50ms, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms}}
  - {name: "100 ms: raft as etcd", set: {raft.rules: etcd, raft.initial_tick_advance: false, raft.pre_vote: false, raft.check_quorum: true, raft.election_timeout: 100ms..200ms, raft.heartbeat_interval: 50ms, raft.tick_interval: 10ms}}
  - {name: "100 ms: raft as etcd, pre-vote", set: {raft.rules: etcd, raft.initial_tick_advance: false, raft.pre_vote: etcd, raft.check_quorum: true, raft.election_timeout: 100ms..200ms, raft.heartbeat_interval: 50ms, raft.tick_interval: 10ms}}
  - {name: "100 ms: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 10ms, etcd_raft.tick_offset: 0ns..10ms, etcd_raft.election_ticks: 10, etcd_raft.heartbeat_ticks: 5}}
  - {name: "100 ms: etcd, 1 ms", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 100, etcd_raft.heartbeat_ticks: 50}}
  - {name: "100 ms: etcd, pre-vote", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 10ms, etcd_raft.tick_offset: 0ns..10ms, etcd_raft.election_ticks: 10, etcd_raft.heartbeat_ticks: 5}}
  - {name: "100 ms: etcd, pre-vote, 1 ms", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 100, etcd_raft.heartbeat_ticks: 50}}
  - {name: "25 ms: raft", set: {raft.pre_vote: false, raft.election_timeout: 25ms..50ms, raft.heartbeat_interval: 12ms}}
  - {name: "25 ms: raft, pre-vote thesis", set: {raft.pre_vote: thesis, raft.election_timeout: 25ms..50ms, raft.heartbeat_interval: 12ms}}
  - {name: "25 ms: raft, pre-vote kafka", set: {raft.pre_vote: kafka, raft.election_timeout: 25ms..50ms, raft.heartbeat_interval: 12ms}}
  - {name: "25 ms: libraft", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 25ms, libraft.heartbeat_timeout: 12ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..12ms}}
  - {name: "25 ms: libraft, 1 ms", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 25ms, libraft.heartbeat_timeout: 12ms, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms}}
  - {name: "25 ms: libraft, pre-vote", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 25ms, libraft.heartbeat_timeout: 12ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..12ms}}
  - {name: "25 ms: libraft, pre-vote, 1 ms", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 25ms, libraft.heartbeat_timeout: 12ms, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms}}
  - {name: "25 ms: raft as etcd", set: {raft.rules: etcd, raft.initial_tick_advance: false, raft.pre_vote: false, raft.check_quorum: true, raft.election_timeout: 25ms..50ms, raft.heartbeat_interval: 12ms, raft.tick_interval: 2500us}}
  - {name: "25 ms: raft as etcd, pre-vote", set: {raft.rules: etcd, raft.initial_tick_advance: false, raft.pre_vote: etcd, raft.check_quorum: true, raft.election_timeout: 25ms..50ms, raft.heartbeat_interval: 12ms, raft.tick_interval: 2500us}}
  - {name: "25 ms: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 2500us, etcd_raft.tick_offset: 0ns..2500us, etcd_raft.election_ticks: 10, etcd_raft.heartbeat_ticks: 5}}
  - {name: "25 ms: etcd, 1 ms", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 25, etcd_raft.heartbeat_ticks: 12}}
  - {name: "25 ms: etcd, pre-vote", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 2500us, etcd_raft.tick_offset: 0ns..2500us, etcd_raft.election_ticks: 10, etcd_raft.heartbeat_ticks: 5}}
  - {name: "25 ms: etcd, pre-vote, 1 ms", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 25, etcd_raft.heartbeat_ticks: 12}}
