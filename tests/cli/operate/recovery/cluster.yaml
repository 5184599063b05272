duration: 1m
cluster: {nodes: 1}
system: ./store.yaml
