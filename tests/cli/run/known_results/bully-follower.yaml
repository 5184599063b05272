scenario: Without votes, the win of an isolated follower is spurious
algorithm: bully
failure_timeout: 1s
cluster: {nodes: 3}
duration: 30s
faults:
  - {at: 10s, for: 5s, isolate: n1}
expect: [split_brain == 1, spurious_elections == 1]
