algorithm: raft
raft: {election_timeout: 1s..2s, heartbeat_interval: 333ms, check_quorum: true}
cluster: {nodes: 3}
workload: {interval: 200ms}
duration: 10m
faults: [{every: 5s..20s, for: 1s..5s, pause: random}]
