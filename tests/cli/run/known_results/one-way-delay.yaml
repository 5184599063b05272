scenario: A delay in one direction counts once in a round trip
duration: 70s
cluster: {nodes: 3}
algorithm: raft
workload: {interval: 100ms, guard: quorum}
faults:
  - {at: 10s, for: 50s, latency: 600ms, from: all, to: leader}
expect: [client_availability > 99%, downtime.max < 1s]
