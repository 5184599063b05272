# The run goes on until the split brain ends, and so counts the return of the old coordinator.
algorithm: bully
cluster: {nodes: 5}
network: {latency: 1ms..5ms}
runs: 10
duration: 30s
faults: [{at: 10s, for: 25s, partition: [[n1, n2, n3], [n4, n5]]}]
expect: [split_brain == 1, leader_changes <= 1]
