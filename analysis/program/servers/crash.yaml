# For all servers in this folder: the leader crashes, and comes back.
duration: 90s
cluster: {nodes: 3}
algorithm: raft # --program takes its place
network: {latency: "uniform(1ms, 3ms)"}
disk: {sync: 1ms}
faults: [{at: 40s, for: 25s, crash: leader}]
