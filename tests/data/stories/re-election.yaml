scenario: Re-election after cuts
about: After a test of MIT's course 6.5840.
algorithm: raft
cluster: {nodes: 3}
steps:
  - wait: leaders == 1
  - {isolate: leader, as: first}
  - wait: leader != first
  - end: first
  - wait: leaders == 1 and all.leader == leader
  - {isolate: leader, as: second}
  - {isolate: follower, as: third}
  - {check: leader == second and leaders == 1, for: 5 timeouts}
  - end: third
  - wait: leader != second
  - end: second
  - wait: leaders == 1 and all.leader == leader
