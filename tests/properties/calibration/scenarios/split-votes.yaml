# Split votes give the failovers a long tail.
duration: 8s
algorithm: raft
raft: {election_timeout: 300ms..330ms, heartbeat_interval: 150ms}
cluster: {nodes: 5}
network: {latency: 5ms..20ms}
faults: [{at: 3s..4s, crash: leader}]
