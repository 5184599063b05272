algorithm: raft
cluster: {nodes: 3}
network: {latency: 1ms..5ms}
runs: 5
duration: 20s
expect: [downtime.total < 8s]
faults: [{at: 3s, for: 3s, crash: all},{at: 18s, for: 15s, crash: all}]
