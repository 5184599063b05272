scenario: "Comparison with a production library: a rolling restart"
about: |
  This scenario compares our Raft with dqlite's unmodified C Raft library 0.15 while five
  servers restart one after the other. Look at `availability`.

  In the variants `transfer`, a leader hands over before it stops. In the variants `1 ms`, the
  library checks its timeouts every millisecond instead of only when a heartbeat is due.
duration: 60s
settle: 5s
seed: 1
cluster: {nodes: 5}
algorithm: raft
raft: {election_timeout: 1s..2s, heartbeat_interval: 100ms}
libraft: {election_timeout: 1s, heartbeat_timeout: 100ms, tick_offset: 0ns..100ms}
network: {latency: "uniform(1ms, 5ms)"}
workload: {interval: 50ms, guard: quorum}
faults:
  - {at: 10s, for: 3s, stop: n1}
  - {at: 18s, for: 3s, stop: n2}
  - {at: 26s, for: 3s, stop: n3}
  - {at: 34s, for: 3s, stop: n4}
  - {at: 42s, for: 3s, stop: n5}
expect:
  - safety_violations == 0
variants:
  - {name: raft, set: {algorithm: raft}}
  - {name: "raft, pre-vote kafka", set: {raft.pre_vote: kafka}}
  - {name: "raft, transfer", set: {raft.stop_transfers: true}}
  - {name: libraft, set: {algorithm: libraft}}
  - {name: "libraft, 1 ms", set: {algorithm: libraft, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms}}
  - {name: "libraft, transfer", set: {algorithm: libraft, libraft.stop_transfers: true}}
  - {name: "libraft, pre-vote", set: {algorithm: libraft, libraft.pre_vote: true}}
  - {name: "libraft, pre-vote, 1 ms", set: {algorithm: libraft, libraft.pre_vote: true, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms}}
  - {name: "libraft, pre-vote, transfer", set: {algorithm: libraft, libraft.pre_vote: true, libraft.stop_transfers: true}}
