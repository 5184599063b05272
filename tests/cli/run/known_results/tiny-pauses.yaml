scenario: Pauses of 2 ms do not hide the spurious elections of a lossy network
algorithm: raft
phases: fixed
cluster: {nodes: 3}
duration: 2m
network: {loss: 50%}
workload: {interval: 20ms, guard: auto}
faults: [{every: 200ms..300ms, for: 2ms, pause: leader}]
expect: [spurious_elections == 2]
