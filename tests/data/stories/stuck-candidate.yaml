scenario: A candidate that nobody answers deposes the leader with its term
about: After a test of etcd-io/raft. Followers that hear their leader ignore requests for votes.
algorithm: raft
raft: {rules: etcd}
requires: [check_quorum]
cluster: {nodes: 3}
campaigns: manual
steps:
  - campaign: n1
  - wait: all.leader == n1
  - {isolate: n1, as: away}
  - campaign: n3
  - campaign: n3
  - wait: n2 receives RequestVote from n3
  - check: n2.role == follower and n3.role == candidate and n3.term == n2.term + 2
  - end: away
  - wait: n1.role == follower and n1.term == n3.term
  - campaign: n3
  - wait: n3.role == leader
