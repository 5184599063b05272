# the quorum is lost once, for a time with a long tail
duration: 60s
algorithm: raft
raft: {election_timeout: 1s..2s, heartbeat_interval: 500ms}
cluster: {nodes: 3}
faults: [{at: 6s, for: "lognormal(500ms, 1.5)", pause: majority}]
settle: 10s
