# The runs have different numbers of outages.
duration: 20s
algorithm: bully
cluster: {nodes: 3}
faults: [{every: "exponential(5s)", for: 1s, crash: leader}]
