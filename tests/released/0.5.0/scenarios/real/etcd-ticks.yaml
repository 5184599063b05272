scenario: "etcd's raft with few ticks, without check-quorum"
about: |
  This scenario shows why etcd's raft 3.4.23 needs more rounds of voting if an election
  timeout has few ticks. Compare `downtime` with the variants of the same names in
  etcd-leader-crash.yaml.

  A follower's timeout is up to one tick too short, because a tick has already begun when the
  follower hears the leader. With check-quorum, the other servers ignore a request for votes
  while their own timeout runs, and that time is too short in the same way. Without
  check-quorum, as here, no server ignores the request.
duration: 5s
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
  - {name: "150 ms: etcd, no check-quorum", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: false, etcd_raft.tick_interval: 15ms, etcd_raft.tick_offset: 0ns..15ms, etcd_raft.election_ticks: 10, etcd_raft.heartbeat_ticks: 5}}
  - {name: "150 ms: etcd, 2 ticks, no check-quorum", set: {algorithm: etcd_raft, etcd_raft.pre_vote: false, etcd_raft.check_quorum: false, etcd_raft.tick_interval: 75ms, etcd_raft.tick_offset: 0ns..75ms, etcd_raft.election_ticks: 2, etcd_raft.heartbeat_ticks: 1}}
  - {name: "150 ms: etcd, pre-vote, no check-quorum", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: false, etcd_raft.tick_interval: 15ms, etcd_raft.tick_offset: 0ns..15ms, etcd_raft.election_ticks: 10, etcd_raft.heartbeat_ticks: 5}}
  - {name: "150 ms: etcd, pre-vote, 2 ticks, no check-quorum", set: {algorithm: etcd_raft, etcd_raft.pre_vote: true, etcd_raft.check_quorum: false, etcd_raft.tick_interval: 75ms, etcd_raft.tick_offset: 0ns..75ms, etcd_raft.election_ticks: 2, etcd_raft.heartbeat_ticks: 1}}
