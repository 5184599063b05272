scenario: An old master that returns empty loses only its own new writes
system: redis_sentinel
cluster: {nodes: 3}
duration: 10m
workload: {interval: 1s}
faults:
  - {at: 60s, crash: n1}
  - {at: 8m, wipe: n1}
expect: [lost_writes == 12]
