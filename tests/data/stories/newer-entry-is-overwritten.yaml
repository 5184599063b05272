scenario: A leader with an older log overwrites an uncommitted entry of a later term
about: After TestLeaderElectionOverwriteNewerLogs of etcd. n3 has won term 2, but no other node has its entry.
algorithm: raft
requires: [vote_once, majority]
cluster:
  nodes: 5
  initial: {all: {term: 2, vote: n3}, n1: {term: 1, vote: n1, log: [1]}, n2: {term: 1, vote: n1, log: [1]}, n3: {log: [2]}}
campaigns: manual
steps:
  - campaign: n1
  - {check: leaders == 0 and n4.vote == n3, for: 1 timeouts}
  - campaign: n1
  - wait: n1.role == leader and n1.term == 3
  - wait: all.last_index == 2 and all.last_term == 3
