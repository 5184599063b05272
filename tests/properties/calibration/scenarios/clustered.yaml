# One deployment in 25 has a slow network; 20 failovers in each run.
duration: 101s
settle: 10s
algorithm: raft
raft: {election_timeout: 300ms..600ms, heartbeat_interval: 200ms}
cluster: {nodes: 3}
draw: {network.latency: {1ms..5ms: 24, 150ms..280ms: 1}}
faults: [{every: 5s, for: 100ms, crash: leader}]
