# etcd on slow disks: leader's fsync stalls 3 s every 2 min
duration: 10m
system: etcd
cluster: {nodes: 3}
workload: {interval: 200ms}
faults: [{every: 2m, for: 3s, disk_stall: leader}]
settle: 10s
