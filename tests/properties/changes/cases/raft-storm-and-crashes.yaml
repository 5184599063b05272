algorithm: raft
cluster: {nodes: 3}
duration: 2m
faults: [{at: 10s, for: 20s, latency: 300ms..500ms}, {at: 60s, for: 30s, crash: [n1, n2]}]
