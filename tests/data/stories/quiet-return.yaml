scenario: With pre-vote, a follower returns without an election
about: After a test of hashicorp/raft.
algorithm: hashicorp_raft
requires: [pre_vote]
cluster: {nodes: 5}
steps:
  - wait: all.leader == leader
  - {pick: leader, as: first}
  - {isolate: follower, as: away}
  - {check: leader == first, for: 5 timeouts}
  - end: away
  - wait: followers == 4 and all.leader == first
  - {check: all.term == first.term_before, for: 3 timeouts}
