scenario: "Comparison with etcd's raft: the leader crashes"
about: |
  This scenario compares our Raft with etcd's unmodified raft 3.4.23 after a crash of the
  leader. Look at `downtime`.

  The set-up is that of figure 16 in the Raft paper, but all logs are equal. Five servers have
  election timeouts from T to 2T and heartbeats every T/2. The leader crashes at a random
  instant.

  A variant's name begins with T. The rest of the name means:
    - `raft as etcd`: our Raft with `rules: etcd`. An election timeout has ten ticks.
    - `etcd`: etcd's library, also with ten ticks, as in etcd.
    - `1 ms`: a tick lasts 1 ms.
    - `2 ticks`: an election timeout has two or three ticks, and each tick sends a heartbeat.
    - `no check-quorum`: check-quorum is off. In all other variants it is on, as always in
      etcd.
duration: 5s
settle: 0s
seed: 1
cluster: {nodes: 5}
algorithm: raft
raft: {rules: etcd, initial_tick_advance: false}
network: {latency: "uniform(1ms, 5ms)"}
faults:
  - {at: 2s..3s, crash: leader}
expect:
  - safety_violations == 0
variants:
  - {name: "150 ms: raft as etcd", set: {raft.pre_vote: false, raft.check_quorum: true, raft.election_timeout: 150ms..300ms, raft.heartbeat_interval: 75ms, raft.tick_interval: 15ms}}
  - {name: "150 ms: raft as etcd, pre-vote", set: {raft.pre_vote: etcd, raft.check_quorum: true, raft.election_timeout: 150ms..300ms, raft.heartbeat_interval: 75ms, raft.tick_interval: 15ms}}
  - {name: "150 ms: raft as etcd, no check-quorum", set: {raft.pre_vote: false, raft.check_quorum: false, raft.election_timeout: 150ms..300ms, raft.heartbeat_interval: 75ms, raft.tick_interval: 15ms}}
  - {name: "150 ms: raft as etcd, pre-vote, no check-quorum", set: {raft.pre_vote: etcd, raft.check_quorum: false, raft.election_timeout: 150ms..300ms, raft.heartbeat_interval: 75ms, raft.tick_interval: 15ms}}
  - {name: "150 ms: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 15ms, etcd_raft.tick_offset: 0ns..15ms, etcd_raft.election_ticks: 10, etcd_raft.heartbeat_ticks: 5}}
  - {name: "150 ms: etcd, 1 ms", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 150, etcd_raft.heartbeat_ticks: 75}}
  - {name: "150 ms: etcd, 2 ticks", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 75ms, etcd_raft.tick_offset: 0ns..75ms, etcd_raft.election_ticks: 2, etcd_raft.heartbeat_ticks: 1}}
  - {name: "150 ms: etcd, 1 ms, no check-quorum", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: false, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 150, etcd_raft.heartbeat_ticks: 75}}
  - {name: "150 ms: etcd, pre-vote", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 15ms, etcd_raft.tick_offset: 0ns..15ms, etcd_raft.election_ticks: 10, etcd_raft.heartbeat_ticks: 5}}
  - {name: "150 ms: etcd, pre-vote, 1 ms", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 150, etcd_raft.heartbeat_ticks: 75}}
  - {name: "150 ms: etcd, pre-vote, 2 ticks", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 75ms, etcd_raft.tick_offset: 0ns..75ms, etcd_raft.election_ticks: 2, etcd_raft.heartbeat_ticks: 1}}
  - {name: "150 ms: etcd, pre-vote, 1 ms, no check-quorum", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: false, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 150, etcd_raft.heartbeat_ticks: 75}}
  - {name: "50 ms: raft as etcd", set: {raft.pre_vote: false, raft.check_quorum: true, raft.election_timeout: 50ms..100ms, raft.heartbeat_interval: 25ms, raft.tick_interval: 5ms}}
  - {name: "50 ms: raft as etcd, pre-vote", set: {raft.pre_vote: etcd, raft.check_quorum: true, raft.election_timeout: 50ms..100ms, raft.heartbeat_interval: 25ms, raft.tick_interval: 5ms}}
  - {name: "50 ms: raft as etcd, no check-quorum", set: {raft.pre_vote: false, raft.check_quorum: false, raft.election_timeout: 50ms..100ms, raft.heartbeat_interval: 25ms, raft.tick_interval: 5ms}}
  - {name: "50 ms: raft as etcd, pre-vote, no check-quorum", set: {raft.pre_vote: etcd, raft.check_quorum: false, raft.election_timeout: 50ms..100ms, raft.heartbeat_interval: 25ms, raft.tick_interval: 5ms}}
  - {name: "50 ms: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 5ms, etcd_raft.tick_offset: 0ns..5ms, etcd_raft.election_ticks: 10, etcd_raft.heartbeat_ticks: 5}}
  - {name: "50 ms: etcd, 1 ms", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 50, etcd_raft.heartbeat_ticks: 25}}
  - {name: "50 ms: etcd, 2 ticks", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 25ms, etcd_raft.tick_offset: 0ns..25ms, etcd_raft.election_ticks: 2, etcd_raft.heartbeat_ticks: 1}}
  - {name: "50 ms: etcd, 1 ms, no check-quorum", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: false, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 50, etcd_raft.heartbeat_ticks: 25}}
  - {name: "50 ms: etcd, pre-vote", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 5ms, etcd_raft.tick_offset: 0ns..5ms, etcd_raft.election_ticks: 10, etcd_raft.heartbeat_ticks: 5}}
  - {name: "50 ms: etcd, pre-vote, 1 ms", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 50, etcd_raft.heartbeat_ticks: 25}}
  - {name: "50 ms: etcd, pre-vote, 2 ticks", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 25ms, etcd_raft.tick_offset: 0ns..25ms, etcd_raft.election_ticks: 2, etcd_raft.heartbeat_ticks: 1}}
  - {name: "50 ms: etcd, pre-vote, 1 ms, no check-quorum", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: false, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 50, etcd_raft.heartbeat_ticks: 25}}
  - {name: "12 ms: raft as etcd", set: {raft.pre_vote: false, raft.check_quorum: true, raft.election_timeout: 12ms..24ms, raft.heartbeat_interval: 6ms, raft.tick_interval: 1200us}}
  - {name: "12 ms: raft as etcd, pre-vote", set: {raft.pre_vote: etcd, raft.check_quorum: true, raft.election_timeout: 12ms..24ms, raft.heartbeat_interval: 6ms, raft.tick_interval: 1200us}}
  - {name: "12 ms: raft as etcd, no check-quorum", set: {raft.pre_vote: false, raft.check_quorum: false, raft.election_timeout: 12ms..24ms, raft.heartbeat_interval: 6ms, raft.tick_interval: 1200us}}
  - {name: "12 ms: raft as etcd, pre-vote, no check-quorum", set: {raft.pre_vote: etcd, raft.check_quorum: false, raft.election_timeout: 12ms..24ms, raft.heartbeat_interval: 6ms, raft.tick_interval: 1200us}}
  - {name: "12 ms: etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1200us, etcd_raft.tick_offset: 0ns..1200us, etcd_raft.election_ticks: 10, etcd_raft.heartbeat_ticks: 5}}
  - {name: "12 ms: etcd, 1 ms", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 12, etcd_raft.heartbeat_ticks: 6}}
  - {name: "12 ms: etcd, 2 ticks", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 6ms, etcd_raft.tick_offset: 0ns..6ms, etcd_raft.election_ticks: 2, etcd_raft.heartbeat_ticks: 1}}
  - {name: "12 ms: etcd, 1 ms, no check-quorum", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: false, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 12, etcd_raft.heartbeat_ticks: 6}}
  - {name: "12 ms: etcd, pre-vote", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1200us, etcd_raft.tick_offset: 0ns..1200us, etcd_raft.election_ticks: 10, etcd_raft.heartbeat_ticks: 5}}
  - {name: "12 ms: etcd, pre-vote, 1 ms", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 12, etcd_raft.heartbeat_ticks: 6}}
  - {name: "12 ms: etcd, pre-vote, 2 ticks", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 6ms, etcd_raft.tick_offset: 0ns..6ms, etcd_raft.election_ticks: 2, etcd_raft.heartbeat_ticks: 1}}
  - {name: "12 ms: etcd, pre-vote, 1 ms, no check-quorum", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: false, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 12, etcd_raft.heartbeat_ticks: 6}}
  - {name: "150 ms: raft as etcd, disk 5 ms", set: {raft.pre_vote: false, raft.check_quorum: true, raft.election_timeout: 150ms..300ms, raft.heartbeat_interval: 75ms, raft.tick_interval: 15ms, disk.sync: 5ms}}
  - {name: "150 ms: etcd, 1 ms, disk 5 ms", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: true, etcd_raft.tick_interval: 1ms, etcd_raft.tick_offset: 0ns..1ms, etcd_raft.election_ticks: 150, etcd_raft.heartbeat_ticks: 75, disk.sync: 5ms}}
