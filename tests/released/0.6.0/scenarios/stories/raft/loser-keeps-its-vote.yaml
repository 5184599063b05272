scenario: A candidate that loses keeps its vote
about: Raft paper, 5.2. n2 follows the winner of its own term, and must not vote again in it.
algorithm: raft
requires: [vote_once]
cluster: {nodes: 3}
campaigns: manual
steps:
  - block: {from: n2, to: n1}
  - block: {from: n2, to: n3, only: RequestVote}
  - campaign: n2
  - wait: n2.role == candidate
  - campaign: n1
  - wait: n2.leader == n1
  - check: n2.role == follower and n2.vote == n2
