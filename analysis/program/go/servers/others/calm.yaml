scenario: No faults
duration: 60s
settle: 0s
cluster: {nodes: 3}
algorithm: raft # --program takes its place
network: {latency: "uniform(1ms, 3ms)"}
expect: [leader_overlap_time < 30s]
