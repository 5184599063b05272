algorithm: lease
cluster: {nodes: 3}
network: {latency: 1ms..5ms}
runs: 20
duration: 2m
workload: {interval: 500ms}
faults: [{at: 0s, for: 2m, loss: 1%}, {at: 60s..90s, for: 1m, pause: leader}]
expect: [stale_writes == 0, split_brain == 0]
