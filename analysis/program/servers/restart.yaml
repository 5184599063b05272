# The leader is cut off, and its followers restart.
duration: 15s
settle: 0s
cluster: {nodes: 3}
algorithm: raft # --program takes its place
network: {latency: "uniform(1ms, 3ms)"}
disk: {sync: 1ms}
faults:
  - {at: 4s, isolate: leader}
  - {at: 4010ms, for: 1s, crash: follower}
  - {at: 4020ms, for: 1s, crash: follower}
