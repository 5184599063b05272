scenario: Each node can replace the leader in turn
about: After a test of etcd-io/raft. Without check-quorum, nothing protects a leader. A heartbeat would end the pre-vote.
algorithm: raft
raft: {rules: etcd}
requires: [pre_vote]
cluster: {nodes: 3}
campaigns: manual
steps:
  - campaign: n1
  - wait: all.leader == n1 and all.last_term == n1.term
  - block: {from: n1, to: n2, only: heartbeats}
  - wait: 20ms
  - campaign: n2
  - wait: all.leader == n2 and all.last_term == n2.term
  - block: {from: n2, to: n3, only: heartbeats}
  - wait: 20ms
  - campaign: n3
  - wait: all.leader == n3
