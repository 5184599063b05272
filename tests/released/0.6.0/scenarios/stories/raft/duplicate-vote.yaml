scenario: A vote that arrives twice counts once
about: Raft paper, 5.2. A candidate counts nodes, not messages.
algorithm: raft
requires: [vote_once]
cluster: {nodes: 5}
campaigns: manual
steps:
  - isolate: [n3, n4, n5]
  - duplicate: 100%
  - campaign: n1
  - {check: leaders == 0, for: 1 timeouts}
