algorithm: raft
cluster: {nodes: 3}
network: {latency: 1ms..5ms}
runs: 40
duration: 20s
draw: {faults: [[{when: any leads, chance: 50%, pause: it, for: 1s}], [{when: any leads, chance: 50%, crash: it, for: 1s}]], faults.0.for: [1s,2s,3s,4s,5s,6s]}
expect: [split_brain == 0]
