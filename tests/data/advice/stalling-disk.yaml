# A leader that keeps its leadership through these stalls cannot write.
duration: 8m
settle: 30s
cluster: {nodes: 3}
system: etcd
network: {latency: 1ms}
disk: {sync: 2ms}
workload: {interval: 500ms}
faults: [{every: 70s..90s, for: 10s..20s, disk_stall: leader}]
