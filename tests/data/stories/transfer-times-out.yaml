scenario: A leader goes on if its successor is away
about: After a test of etcd-io/raft.
algorithm: raft
raft: {rules: etcd}
cluster: {nodes: 3}
campaigns: manual
steps:
  - campaign: n1
  - wait: all.leader == n1
  - {isolate: n3, as: away}
  - transfer: n3
  - {check: leader == n1 and n1.term == away.term_before, for: 2 timeouts}
