scenario: A late pre-vote is no vote
about: After a test of canonical/raft. n3 begins one term ahead.
algorithm: raft
requires: [pre_vote]
cluster: {nodes: 3, initial: {all: {term: 1}, n3: {term: 2}}}
campaigns: manual
steps:
  - {hold: {from: n3, to: n1}, as: late}
  - block: {from: n1, to: all, only: RequestVote}
  - campaign: n1
  - wait: n1.role == candidate
  - end: late
  - {check: n1.role == candidate, for: 1 timeouts}
