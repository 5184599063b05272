# Four nodes cannot have a majority in two equal halves.
duration: 15s
settle: 0s
cluster: {nodes: 4}
algorithm: raft # --program takes its place
network: {latency: "uniform(1ms, 3ms)"}
faults: [{at: 0s, partition: [[n1, n2], [n3, n4]]}]
