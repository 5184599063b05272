scenario: "Comparison with etcd's raft: a rolling restart"
about: |
  This scenario compares our Raft with etcd's unmodified raft 3.4.23 while five servers
  restart one after the other. Look at `availability`.

  `raft as etcd` is our Raft with `rules: etcd`. In the variants `transfer`, a
  leader hands over before it stops, as etcd's server does.
duration: 60s
settle: 5s
seed: 1
cluster: {nodes: 5}
algorithm: raft
raft: {rules: etcd, initial_tick_advance: false, election_timeout: 1s..2s, heartbeat_interval: 100ms, check_quorum: true}
etcd_raft: {tick_offset: 0ns..100ms}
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
  - {name: "raft as etcd", set: {raft.pre_vote: false, raft.stop_transfers: false}}
  - {name: "etcd", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.stop_transfers: false}}
  - {name: "raft as etcd, transfer", set: {raft.pre_vote: false, raft.stop_transfers: true}}
  - {name: "etcd, transfer", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.stop_transfers: true}}
  - {name: "raft as etcd, pre-vote", set: {raft.pre_vote: etcd, raft.stop_transfers: false}}
  - {name: "etcd, pre-vote", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.stop_transfers: false}}
  - {name: "raft as etcd, pre-vote, transfer", set: {raft.pre_vote: etcd, raft.stop_transfers: true}}
  - {name: "etcd, pre-vote, transfer", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.stop_transfers: true}}
  - {name: "raft as etcd, no check-quorum", set: {raft.pre_vote: false, raft.check_quorum: false, raft.stop_transfers: false}}
  - {name: "etcd, no check-quorum", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: false, etcd_raft.stop_transfers: false}}
