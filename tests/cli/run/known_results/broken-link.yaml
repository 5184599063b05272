scenario: A late candidate in a won term adds no round
duration: 90s
algorithm: raft
phases: fixed
raft: {election_timeout: 500ms..1s, heartbeat_interval: 100ms}
cluster: {nodes: 3}
faults:
  - {at: 10s, for: 2s, crash: follower}
  - {at: 20s..25s, for: 50s, loss: 100%, between: [n1, n2]}
seed: 19
expect: [election_rounds == 13, split_votes == 6]
