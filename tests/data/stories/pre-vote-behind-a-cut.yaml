scenario: With pre-vote, a follower that does not hear the leader disturbs nobody
about: Raft thesis, 9.6. The other follower still hears the leader, and refuses.
algorithm: raft
requires: [pre_vote]
cluster: {nodes: 3}
steps:
  - wait: all.leader == leader
  - {pick: leader, as: first}
  - {pick: follower, as: deaf}
  - {block: {from: [first, deaf], to: [first, deaf]}, as: cut}
  - {check: leader == first and all.term == first.term_before, for: 15 timeouts}
  - end: cut
  - wait: deaf.leader == first
