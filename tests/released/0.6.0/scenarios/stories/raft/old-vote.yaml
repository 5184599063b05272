scenario: A vote of an earlier term does not count
about: Raft paper, 5.1. The vote of n2 arrives when n1 is a candidate for the second time.
algorithm: raft
requires: [vote_once]
cluster: {nodes: 3}
campaigns: manual
steps:
  - isolate: n3
  - {hold: {from: n2, to: n1, only: RequestVoteResponse}, as: late}
  - campaign: n1
  - wait: n2 sends RequestVoteResponse
  - block: {from: n1, to: n2, only: RequestVote}
  - campaign: n1
  - wait: n1.term > n2.term and n1.role == candidate
  - end: late
  - {check: leaders == 0, for: 0.5 timeouts}
