# Every option of manual_failover in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: manual_failover
manual_failover:
  check_interval: 10s
  failures: 3
  reaction_time: 5m..30m
variants:
  - {name: defaults}
