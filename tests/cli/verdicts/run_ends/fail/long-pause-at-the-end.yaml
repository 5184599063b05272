# The pause that the end cuts off costs a whole TTL.
algorithm: lock
failure_timeout: 5s
cluster: {nodes: 3}
duration: 1m
runs: 3
faults: [{at: 20s, for: 5s, stop: leader}, {at: 59500ms, every: 5m, for: 30s, pause: leader}]
expect: [failover_time.max < 2s]
