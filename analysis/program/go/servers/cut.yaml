scenario: The leader is cut off
duration: 50s
cluster: {nodes: 3}
algorithm: raft
network: {latency: "uniform(1ms, 3ms)"}
disk: {sync: 1ms}
faults: [{at: 10s..15s, for: 30s, isolate: leader}]
