scenario: A crash of the store excuses no round
duration: 20m
system: kubernetes
cluster: {nodes: 2}
faults: [{every: 60s..80s, until: 19m, for: 15s, kill: store}]
expect: [storms == 1]
