scenario: A brief return does not split an outage
algorithm: raft
failure_timeout: 2s
cluster: {nodes: 4}
duration: 1m
workload: {interval: 100ms, guard: auto}
faults:
  - {at: 10s, for: 4s, partition: halves}
expect: [write_outage.max > 5s, downtime.max > 5s]
