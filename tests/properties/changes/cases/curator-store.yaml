system: curator
curator: {store: replicated}
cluster: {nodes: 2}
duration: 10m
faults: [{every: 60s, for: 5s, kill: store_leader}]
