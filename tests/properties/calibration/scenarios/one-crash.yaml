duration: 2.5s
algorithm: raft
cluster: {nodes: 3}
faults: [{at: 0.9s..1s, crash: leader}]
