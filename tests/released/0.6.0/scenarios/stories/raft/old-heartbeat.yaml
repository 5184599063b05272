scenario: A follower ignores the leader of an earlier term
about: Raft paper, 5.1. The heartbeats of n1 reach n3 after the election of n2.
algorithm: raft
requires: [vote_once]
cluster: {nodes: 3}
campaigns: manual
steps:
  - campaign: n1
  - wait: all.leader == n1
  - block: {from: n1, to: n2}
  - block: {from: [n2, n3], to: n1}
  - {hold: {from: n1, to: n3}, as: late}
  - wait: 2 timeouts
  - campaign: n2
  - wait: n3.leader == n2
  - end: late
  - {check: n3.leader == n2, for: 1 timeouts}
