duration: 20s
cluster: {nodes: 3}
algorithm: raft
faults:
  - {name: deaf follower, at: 2s..3s, for: 10s, isolate: follower, direction: in}
  - {name: deaf leader, at: 2s..3s, for: 10s, isolate: leader, direction: in}
