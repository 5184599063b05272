# Paper Raft (150-300 ms) on disks whose fsync takes 200-400 ms.
# The answer of an operator: votes cannot be stored before the timeout; no or late leader. Timeout of 2 s or more (or faster disks).
duration: 2m
algorithm: raft
cluster: {nodes: 5}
network: {latency: 1ms}
disk: {sync: 200ms..400ms}
faults: [{at: 1m, for: 20s, crash: leader}]
