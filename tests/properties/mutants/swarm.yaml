scenario: Random faults for planted bugs
duration: 20s
settle: 15s
cluster: {nodes: 5}
algorithm: raft
raft: {election_timeout: 150ms..300ms, heartbeat_interval: 50ms}
network: {latency: "uniform(1ms, 20ms)", loss: 2%, duplicate: 3%}
disk: {sync: exponential(5ms)}
workload: {interval: 50ms, guard: quorum}
chaos: {faults: 14}
expect:
  - safety_violations == 0
