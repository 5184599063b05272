scenario: A candidate follows the leader of its own term
about: After a test of etcd-io/raft.
algorithm: raft
raft: {rules: etcd}
cluster: {nodes: 3}
campaigns: manual
steps:
  - {isolate: n1, as: away}
  - campaign: n1
  - campaign: n3
  - wait: n3.role == leader
  - end: away
  - wait: n1.leader == n3
  - check: n1.term == n3.term
  - wait: all.last_index == n3.last_index
