# Patroni: etcd is away for 60 s
duration: 4m
system: patroni
cluster: {nodes: 3}
faults: [{at: 60s, for: 60s, crash: store}]
