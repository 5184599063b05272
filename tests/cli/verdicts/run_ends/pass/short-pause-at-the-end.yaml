# The pause that the end cuts off is no failover.
algorithm: raft
failure_timeout: 5s
cluster: {nodes: 3}
duration: 1m
runs: 3
faults: [{at: 20s, for: 10s, crash: leader}, {at: 59800ms, every: 5m, for: 500ms, pause: leader}]
expect: [failover_time.max < 30s, detection_time.max < 30s]
