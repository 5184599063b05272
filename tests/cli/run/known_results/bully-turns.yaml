scenario: Each turn of two leaders that outbid each other is a leader change
algorithm: bully
failure_timeout: 300ms
seed: 919
cluster: {nodes: 5}
network: {latency: 1ms..5ms, transport: tcp}
disk: {sync: 2ms}
duration: 20s
workload: {interval: 20ms, guard: fencing}
faults:
  - {at: 2085ms, for: 1500ms, isolate: leader}
  - {at: 4928ms, for: 450ms, isolate: leader}
expect: [leader_changes == 4]
