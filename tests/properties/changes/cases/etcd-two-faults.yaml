duration: 5m
cluster: {nodes: 5}
network: {latency: 1ms..2ms}
workload: {interval: 200ms, guard: auto}
system: etcd
etcd: {pre-vote: false}
faults:
  - {every: 37s, for: 12s, isolate: follower}
  - {every: 55s, for: 2500ms, disk_stall: leader}
