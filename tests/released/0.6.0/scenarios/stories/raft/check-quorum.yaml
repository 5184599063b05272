scenario: With check-quorum, a leader without a majority steps down
about: Raft thesis, 6.2. The leader can still send, but hears nothing.
algorithm: raft
requires: [vote_once, check_quorum]
cluster: {nodes: 3}
steps:
  - wait: all.leader == leader
  - {isolate: leader, direction: in, as: deaf}
  - {wait: deaf.role != leader, within: 3 timeouts}
  - wait: leader != deaf
