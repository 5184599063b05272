scenario: Random faults
duration: 20s
cluster: {nodes: 3}
algorithm: raft
network: {latency: "uniform(1ms, 10ms)", loss: 1%, duplicate: 1%}
disk: {sync: 1ms}
chaos: {faults: 6, kinds: [crash, stop, pause, partition, isolate, block, hold, loss]}
