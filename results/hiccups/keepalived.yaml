scenario: "The hiccups that a real keepalived master rides out"
about: |
  results/accuracy.md tries the limits that `conclave survive` states for this cluster.
duration: 1m
settle: 0s
cluster: {nodes: 3, priorities: {n1: 100, n2: 90, n3: 80}}
system: keepalived
keepalived: {version: 3, advert_int: 0.8}
network: {latency: 21us..31us}
