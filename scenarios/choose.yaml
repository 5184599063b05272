scenario: Five nodes in three regions
about: |
  Which algorithm and which timeout give the fastest failover, without false failovers or split
  brain? The network loses packets, and each node has GC pauses of up to 1.5 s.

      conclave sweep choose --vary algorithm=raft,bully,lease --vary failure_timeout=500ms,1s,2s,5s
      conclave plot choose.db -o choose.svg
duration: 5m
algorithm: raft
raft: {pre_vote: true, check_quorum: true}
failure_timeout: 1s
cluster: {nodes: 5, regions: {east: [n1, n2], west: [n3, n4], north: [n5, store]}}
network:
  transport: tcp
  latency: 1ms
  loss: 1%
  links: [{between: [east, west], latency: 35ms}, {between: [north, [east, west]], latency: 20ms}]
hiccups:   # GC pauses
  - {pause: all, every: "exponential(1m)", for: 100ms..1.5s}
faults:
  - {at: 1m..2m, for: 30s..40s, crash: leader}
  - {at: 3m..4m, for: 30s..40s, isolate: leader}
