scenario: A brief return does not shorten a failover
system: mongodb
seed: 30
cluster: {nodes: 3}
duration: 2m
workload: {interval: 100ms}
faults:
  - {at: 32892ms, for: 9234ms, isolate: leader}
expect: [write_outage.max > 10s, failover_time.max > 9s]
