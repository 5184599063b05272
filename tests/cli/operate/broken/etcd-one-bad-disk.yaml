# One of three etcd members (n1) has an HDD that stalls 3 s every minute. The leader sits on it at times.
# The answer of an operator: replace n1's disk (or keep leadership off it). It causes at most one election; do not triple the timeouts of all.
duration: 20m
system: etcd
cluster: {nodes: 3}
network: {latency: 0.3ms}
workload: {interval: 100ms}
faults:
  - {at: 20s, transfer: n1}
  - {every: 1m, for: 3s, disk_stall: n1}
