# 3 Redis servers with min-replicas-to-write 2. A replica reboots.
# The answer of an operator: any one loss stops writes. Set it to 1.
duration: 10m
system: redis_sentinel
redis_sentinel: {down-after-milliseconds: 5000, min-replicas-to-write: 2}
cluster: {nodes: 3, machines: {m1: [n1, s1], m2: [n2, s2], m3: [n3, s3]}}
network: {latency: 0.3ms}
workload: {interval: 500ms}
faults: [{at: 1m, for: 3m, crash: m3}]
