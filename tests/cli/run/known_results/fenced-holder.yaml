scenario: A fenced leader is not usable
system: kubernetes
cluster: {nodes: 3}
duration: 3m
workload: {interval: 100ms, guard: fencing}
faults:
  - {at: 30s, for: 60s, pause: leader}
  - {at: 87s, crash: leader}
expect: [write_outage.total > 30s, downtime.total > 30s]
