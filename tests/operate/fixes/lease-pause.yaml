duration: 10m
algorithm: lease
cluster: {nodes: 3}
network: {latency: 1ms..3ms}
workload: {interval: 500ms}
faults: [{every: 2m..3m, for: 20s..40s, pause: leader}]
expect: [split_brain == 0]
