scenario: With manual campaigns, no node campaigns unasked
about: No rule of Raft, but many other stories depend on it.
algorithm: raft
requires: [vote_once]
cluster: {nodes: 3}
campaigns: manual
steps:
  - {check: followers == 3, for: 2 timeouts}
  - campaign: n2
  - wait: all.leader == n2
  - crash: n2
  - {check: followers == 2, for: 2 timeouts}
