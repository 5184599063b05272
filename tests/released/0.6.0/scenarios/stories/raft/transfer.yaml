scenario: The leader hands over to the node that an operator names
about: Raft thesis, 3.10. Nobody waits for a timeout.
algorithm: raft
requires: [vote_once]
cluster: {nodes: 3}
steps:
  - wait: all.leader == leader
  - {transfer: follower, as: next}
  - {wait: all.leader == next, within: 1 timeouts}
