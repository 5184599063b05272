# Kubernetes operator: rolling update, no ReleaseOnCancel
duration: 20m
system: kubernetes
cluster: {nodes: 2}
faults: [{every: 4m, for: 5s, stop: leader}]
settle: 30s
