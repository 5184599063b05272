scenario: "The hiccups that a real Redis master rides out"
about: |
  results/accuracy.md tries the limits that `conclave survive` states for this cluster.
duration: 1m
settle: 0s
cluster: {nodes: 3}
system: redis_sentinel
redis_sentinel: {quorum: 2, down-after-milliseconds: 2400, failover-timeout: 8000}
network: {latency: 61us..115us}
