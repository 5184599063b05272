scenario: A loss outside of the healed core is no clean cut
duration: 10s
settle: 60s
heal: core
runs: 30
cluster: {nodes: 3}
algorithm: raft
faults:
  - {at: 5s, loss: 100%, from: all, to: n3}
expect: [safety_violations == 0, {sometimes: stays_down == 1}]
