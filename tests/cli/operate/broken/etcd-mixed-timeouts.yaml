# After a half-done change, n1 has heartbeat 2000 / election 10000, and n2, n3 have the defaults.
# The answer of an operator: dangerous: n1 as leader sends heartbeats as slowly as the others time out. Make all settings equal.
duration: 10m
system: etcd
cluster: {nodes: 3, overrides: {n1: {etcd.heartbeat-interval: 2000, etcd.election-timeout: 10000}}}
network: {latency: 0.3ms}
faults: [{at: 1m, transfer: n1}]
