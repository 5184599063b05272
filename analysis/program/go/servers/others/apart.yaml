scenario: The nodes start while the network is down
duration: 400s
settle: 0s
cluster: {nodes: 3}
algorithm: raft # --program takes its place
network: {latency: "uniform(1ms, 3ms)"}
faults: [{at: 0s, for: 300s, partition: [[n1], [n2], [n3]]}]
