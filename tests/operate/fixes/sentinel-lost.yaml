duration: 4m
system: redis_sentinel
redis_sentinel: {down-after-milliseconds: 5000}
cluster: {nodes: 3}
network: {latency: 0.5ms}
workload: {interval: 200ms}
faults: [{at: 60s..70s, for: 20s..40s, isolate: leader}]
expect: [lost_writes == 0]
