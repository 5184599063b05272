scenario: "The hiccups that a real Patroni cluster rides out"
about: |
  results/accuracy.md tries the limits that `conclave survive` states for this cluster.
duration: 3m
settle: 0s
cluster: {nodes: 3}
system: patroni 3.0.2
patroni: {ttl: 13, loop_wait: 3, retry_timeout: 5}
network: {latency: 262us..387us}
