# No write succeeds in the last 8 s, but no client has given up yet.
system: etcd
cluster: {nodes: 3}
duration: 1m
runs: 2
workload: {interval: 100ms, timeout: 10s}
faults: [{at: 52s, disk_stall: all}]
expect: [write_outage.max < 2s]
