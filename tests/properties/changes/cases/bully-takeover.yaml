algorithm: bully
cluster: {nodes: 3}
duration: 5m
faults: [{every: 30s, for: 10s, crash: n3}]
