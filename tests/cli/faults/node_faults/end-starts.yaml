# `end` starts a node when it has ended the last fault that keeps the node down.
algorithm: raft
cluster: {nodes: 3}
steps:
  - given: leader == n2
  - {crash: n1, as: first}
  - {kill: n1, as: second}
  - wait: 1s
  - end: first
  - {check: followers == 1, for: 1s}
  - end: second
  - wait: followers == 2
