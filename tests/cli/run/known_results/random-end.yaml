scenario: A random end of a link is not its other end
duration: 30s
runs: 30
cluster: {nodes: 3}
algorithm: raft
faults:
  - {at: 10s, for: 5s, block: {from: leader, to: random}}
expect: [missed_faults == 0]
