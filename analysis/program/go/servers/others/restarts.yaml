scenario: All nodes restart cleanly, one of them late, and then the leader stops
duration: 25s
settle: 30s
cluster: {nodes: 3}
algorithm: raft # --program takes its place
network: {latency: "uniform(1ms, 3ms)"}
disk: {sync: 1ms}
faults:
  - {at: 6s, for: 1s, stop: [n1, n2]}
  - {at: 6s, for: 9s, stop: n3}
  - {at: 14s, for: 6s, stop: leader}
