scenario: A Kubernetes operator with two replicas and a slow API server
duration: 10m
system: kubernetes
cluster: {nodes: 2}
network: {latency: "lognormal(50ms, 1)"}
faults: [{every: 3m, for: 20s, pause: store}]
