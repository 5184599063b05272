scenario: A leader that some candidates hear of late
about: |
  For planted bugs that show where answers get lost: a leader crashes every few seconds, and of the
  messages nearly each third is lost. The figures hold for the unchanged program with room to spare.
duration: 5m
settle: 20s
seed: 1
cluster: {nodes: 5}
algorithm: raft
raft: {election_timeout: 300ms..600ms, heartbeat_interval: 50ms}
network: {latency: "uniform(1ms, 20ms)", loss: 30%}
faults:
  - {every: 3s..4s, for: 1500ms, crash: leader}
expect:
  - safety_violations == 0
  - spurious_elections <= 20
