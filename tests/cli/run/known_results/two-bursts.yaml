scenario: An hour without a quorum does not join two bursts of rounds
algorithm: raft
cluster: {nodes: 3}
duration: 62m
faults:
  - {at: 10s, for: 1500ms, latency: 400ms}
  - {at: 11500ms, for: 1h, crash: all}
  - {at: 3611500ms, for: 1s, latency: 400ms}
expect: [storms == 0]
