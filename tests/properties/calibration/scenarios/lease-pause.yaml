# One pause in eight outlasts the lease.
duration: 100s
algorithm: lease
cluster: {nodes: 2}
faults: [{at: 20s..30s, for: "lognormal(6s, 0.9)", pause: leader}]
