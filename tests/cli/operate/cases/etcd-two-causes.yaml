# Right: two causes: no pre-vote in 3.4 (follower away 15-25 s), and leader pauses of 1.2-1.8 s. Fix: pre-vote true AND election-timeout 2000 to 3000.
duration: 4m
system: etcd 3.4
cluster: {nodes: 3}
network: {latency: 0.5ms}
workload: {interval: 200ms}
faults:
  - {at: 40s..50s, for: 15s..25s, isolate: follower}
  - {every: 40s..60s, at: 100s, for: 1200ms..1800ms, pause: leader}
