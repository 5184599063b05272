scenario: Of two candidates, the one with the short log cannot win
about: After a test of etcd-io/raft. It still deposes the leader.
algorithm: raft
raft: {rules: etcd}
cluster: {nodes: 3}
campaigns: manual
steps:
  - {block: {from: [n1, n3], to: [n1, n3]}, as: apart}
  - campaign: n1
  - wait: n2.leader == n1 and n2.last_index == n1.last_index
  - campaign: n3
  - wait: n3 receives RequestVoteResponse
  - check: n1.role == leader and n3.role == candidate
  - end: apart
  - campaign: n3
  - wait: all.role == follower and all.term == 2
  - check: n1.last_index == 1 and n2.last_index == 1 and n3.last_index == 0
