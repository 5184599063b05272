# etcd, 4 members, two crash
duration: 1m
system: etcd
cluster: {nodes: 4}
faults: [{at: 20s, crash: [n1, n2]}]
