# A power loss while a follower writes currentEpoch.tmp: ZooKeeper 3.8.0 cannot start again.
cluster: {nodes: 3}
algorithm: raft # --program takes its place
network: {latency: 1ms}
disk: {sync: 20ms}
settle: 30s
steps:
  - {crash: n1, as: late}
  - {wait: leaders == 1, within: 30s}
  - {pick: leader, as: first}
  - wait: 4s
  - {kill: n2, as: witness}
  - {wait: leaders == 0, within: 30s}
  - end: late
  - {wait: n1.role == candidate, within: 30s}
  - {wait: n1 syncs, within: 30s}
  - wait: 1ms
  - {wait: n1 syncs, within: 30s}
  - wait: 5ms
  - {crash: first}
  - {crash: n1, for: 100ms}
  - end: witness
  - {wait: leaders == 1, within: 30s}
  - wait: 1s
expect: [lost_writes == 0]
