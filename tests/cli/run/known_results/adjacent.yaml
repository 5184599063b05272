scenario: A leader does not return between two adjacent faults
algorithm: raft
failure_timeout: 2s
cluster: {nodes: 3}
duration: 25s
faults:
  - {at: 10013ms, for: 500ms, isolate: leader}
  - {at: 10513ms, for: 6s, crash: leader}
expect: [failover_time.max > 2s]
