scenario: Random faults, and once all members lose power
duration: 30s
settle: 60s
cluster: {nodes: 3}
algorithm: raft
network: {latency: "uniform(1ms, 10ms)"}
disk: {sync: "uniform(1ms, 20ms)"}
faults: [{at: 10s..28s, for: 1s, crash: all}]
chaos: {faults: 8, kinds: [crash, kill, stop, pause, partition, isolate, block, loss, disk_stall]}
expect: [lost_writes == 0, unread_writes == 0, acknowledged_writes > 0]
