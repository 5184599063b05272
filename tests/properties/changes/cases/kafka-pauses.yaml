duration: 5m
cluster: {nodes: 3}
network: {latency: 1ms..2ms}
workload: {interval: 200ms, guard: auto}
system: kafka
faults:
  - {every: 40s, for: 4s, pause: leader}
