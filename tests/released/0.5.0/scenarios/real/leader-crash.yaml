scenario: "Comparison with a production library: the leader crashes"
about: |
  This scenario compares our Raft with dqlite's unmodified C Raft library 0.15 after a crash
  of the leader. Look at `downtime`.

  The set-up is that of figure 16 in the Raft paper, but all logs are equal. Five servers have
  election timeouts from T to 2T and heartbeats every T/2. The leader crashes at a random
  instant.

  A variant's name begins with T. The rest of the name means:
    - `libraft`: the library checks its timeouts only when a heartbeat is due, so it rounds
      them to multiples of T/2. Its servers start at random instants.
    - `together`: all servers start at the same instant, so their checks coincide.
    - `1 ms`: the library checks its timeouts every millisecond, which its interface raft_io
      allows.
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
  - {name: "150 ms: raft", set: {raft.pre_vote: false, raft.election_timeout: 150ms..300ms, raft.heartbeat_interval: 75ms}}
  - {name: "150 ms: raft, pre-vote thesis", set: {raft.pre_vote: thesis, raft.election_timeout: 150ms..300ms, raft.heartbeat_interval: 75ms}}
  - {name: "150 ms: raft, pre-vote kafka", set: {raft.pre_vote: kafka, raft.election_timeout: 150ms..300ms, raft.heartbeat_interval: 75ms}}
  - {name: "150 ms: libraft", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 150ms, libraft.heartbeat_timeout: 75ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..75ms}}
  - {name: "150 ms: libraft, together", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 150ms, libraft.heartbeat_timeout: 75ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..0ns}}
  - {name: "150 ms: libraft, 1 ms", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 150ms, libraft.heartbeat_timeout: 75ms, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms}}
  - {name: "150 ms: libraft, pre-vote", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 150ms, libraft.heartbeat_timeout: 75ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..75ms}}
  - {name: "150 ms: libraft, pre-vote, together", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 150ms, libraft.heartbeat_timeout: 75ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..0ns}}
  - {name: "150 ms: libraft, pre-vote, 1 ms", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 150ms, libraft.heartbeat_timeout: 75ms, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms}}
  - {name: "50 ms: raft", set: {raft.pre_vote: false, raft.election_timeout: 50ms..100ms, raft.heartbeat_interval: 25ms}}
  - {name: "50 ms: raft, pre-vote thesis", set: {raft.pre_vote: thesis, raft.election_timeout: 50ms..100ms, raft.heartbeat_interval: 25ms}}
  - {name: "50 ms: raft, pre-vote kafka", set: {raft.pre_vote: kafka, raft.election_timeout: 50ms..100ms, raft.heartbeat_interval: 25ms}}
  - {name: "50 ms: libraft", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 50ms, libraft.heartbeat_timeout: 25ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..25ms}}
  - {name: "50 ms: libraft, together", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 50ms, libraft.heartbeat_timeout: 25ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..0ns}}
  - {name: "50 ms: libraft, 1 ms", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 50ms, libraft.heartbeat_timeout: 25ms, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms}}
  - {name: "50 ms: libraft, pre-vote", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 50ms, libraft.heartbeat_timeout: 25ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..25ms}}
  - {name: "50 ms: libraft, pre-vote, together", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 50ms, libraft.heartbeat_timeout: 25ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..0ns}}
  - {name: "50 ms: libraft, pre-vote, 1 ms", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 50ms, libraft.heartbeat_timeout: 25ms, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms}}
  - {name: "12 ms: raft", set: {raft.pre_vote: false, raft.election_timeout: 12ms..24ms, raft.heartbeat_interval: 6ms}}
  - {name: "12 ms: raft, pre-vote thesis", set: {raft.pre_vote: thesis, raft.election_timeout: 12ms..24ms, raft.heartbeat_interval: 6ms}}
  - {name: "12 ms: raft, pre-vote kafka", set: {raft.pre_vote: kafka, raft.election_timeout: 12ms..24ms, raft.heartbeat_interval: 6ms}}
  - {name: "12 ms: libraft", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 12ms, libraft.heartbeat_timeout: 6ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..6ms}}
  - {name: "12 ms: libraft, together", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 12ms, libraft.heartbeat_timeout: 6ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..0ns}}
  - {name: "12 ms: libraft, 1 ms", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 12ms, libraft.heartbeat_timeout: 6ms, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms}}
  - {name: "12 ms: libraft, pre-vote", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 12ms, libraft.heartbeat_timeout: 6ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..6ms}}
  - {name: "12 ms: libraft, pre-vote, together", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 12ms, libraft.heartbeat_timeout: 6ms, libraft.tick: 0ns, libraft.tick_offset: 0ns..0ns}}
  - {name: "12 ms: libraft, pre-vote, 1 ms", set: {algorithm: libraft, libraft.pre_vote: true, libraft.election_timeout: 12ms, libraft.heartbeat_timeout: 6ms, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms}}
  - {name: "150 ms: raft, disk 5 ms", set: {raft.pre_vote: false, raft.election_timeout: 150ms..300ms, raft.heartbeat_interval: 75ms, disk.sync: 5ms}}
  - {name: "150 ms: libraft, 1 ms, disk 5 ms", set: {algorithm: libraft, libraft.pre_vote: false, libraft.election_timeout: 150ms, libraft.heartbeat_timeout: 75ms, libraft.tick: 1ms, libraft.tick_offset: 0ns..1ms, disk.sync: 5ms}}
