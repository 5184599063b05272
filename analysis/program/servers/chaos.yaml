# Random faults, for `conclave hunt`.
duration: 20s
settle: 0s
cluster: {nodes: 3}
algorithm: raft # --program takes its place
network: {latency: "uniform(1ms, 10ms)", loss: 1%}
disk: {sync: 1ms}
chaos: {faults: 6, kinds: [crash, stop, pause, partition, isolate, block, hold, loss]}
