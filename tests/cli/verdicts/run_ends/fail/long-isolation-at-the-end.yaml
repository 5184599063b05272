# The followers notice the isolation only after the end.
algorithm: raft
failure_timeout: 5s
cluster: {nodes: 3}
duration: 1m
runs: 3
raft: {stop_transfers: true}
faults: [{at: 20s, for: 5s, stop: leader}, {at: 59500ms, every: 5m, for: 30s, isolate: leader}]
expect: [detection_time.max < 2s]
