scenario: "The hiccups that a real etcd cluster rides out"
about: |
  results/accuracy.md tries the limits that `conclave survive` states for this cluster.
duration: 1m
settle: 0s
cluster: {nodes: 3}
system: etcd 3.4
etcd: {heartbeat-interval: 150, election-timeout: 1800}
network: {latency: 183us..251us}
