scenario: An election after a brief return is a failover
system: zookeeper
cluster: {nodes: 3}
duration: 2m
workload: {interval: 100ms}
faults:
  - {at: 30s, for: 8s, isolate: leader}
expect: [write_outage.max > 10s, downtime.max > 10s, failover_time.max > 10s, spurious_elections == 0]
