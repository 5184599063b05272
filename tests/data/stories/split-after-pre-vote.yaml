scenario: Two nodes that win their pre-votes split the vote, and one tries again
about: After a test of etcd-io/raft.
algorithm: raft
raft: {rules: etcd}
requires: [pre_vote]
cluster: {nodes: 3}
campaigns: manual
network: {latency: 5ms}
steps:
  - campaign: n1
  - wait: all.leader == n1 and all.last_index == n1.last_index
  - {isolate: n1, as: old}
  - campaign: [n2, n3]
  - wait: candidates == 2
  - {check: candidates == 2 and n2.term == n3.term, for: 0.5 timeouts}
  - campaign: n2
  - wait: n2.role == leader and n3.leader == n2
  - check: n2.term == old.term_before + 2
