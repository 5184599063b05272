# The waiting writes get their answers in time, as in the earlier stalls.
system: etcd
cluster: {nodes: 3}
duration: 1m
runs: 2
workload: {interval: 100ms, timeout: 10s}
faults: [{every: 19s, for: 5s, disk_stall: follower}, {every: 19s, for: 4s, latency: 400ms}]
expect: [write_outage.max < 2s]
