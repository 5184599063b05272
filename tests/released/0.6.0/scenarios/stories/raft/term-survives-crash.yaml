scenario: A node remembers its term after a crash
about: Raft paper, figure 2. No message can remind the node.
algorithm: raft
requires: [vote_once]
cluster: {nodes: 3}
steps:
  - wait: all.leader == leader
  - {isolate: follower, as: forgetful}
  - wait: 0.1 timeouts
  - {crash: forgetful, for: 0.1 timeouts}
  - wait: 0.2 timeouts
  - check: forgetful.term >= forgetful.term_before
