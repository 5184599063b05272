duration: 5m
algorithm: raft
cluster: {nodes: 3}
network: {latency: 0.5ms..2ms}
faults: [{every: 20s..40s, for: 300ms..900ms, pause: leader}]
