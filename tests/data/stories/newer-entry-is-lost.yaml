scenario: A leader overwrites an uncommitted entry of a later term
about: After a test of etcd-io/raft.
algorithm: raft
raft: {rules: etcd}
cluster:
  nodes: 5
  initial: {n1: {log: [1]}, n2: {log: [1]}, n3: {log: [2]}}
campaigns: manual
steps:
  - campaign: n1
  - wait: n1.role == leader and n1.term == 3
  - wait: all.last_index == 2 and all.last_term == 3
