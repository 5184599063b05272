scenario: A candidate whose vote was lost wins the next term
about: After a test of canonical/raft.
algorithm: raft
cluster: {nodes: 2}
campaigns: manual
steps:
  - campaign: n1
  - {block: {from: n2, to: n1}, as: lost}
  - wait: n2.vote == n1
  - campaign: n1
  - end: lost
  - wait: n1.role == leader
  - check: n1.term == 2
