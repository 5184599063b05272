scenario: A node restarts after the network has healed
duration: 30s
cluster: {nodes: 3}
algorithm: bully
faults:
  - {at: 10s, for: 10s, crash: n3}
  - {at: 10s, for: 10s, isolate: n3}
expect: [split_brain == 0]
