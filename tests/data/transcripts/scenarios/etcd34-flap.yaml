# etcd 3.4 (no pre-vote), a follower flaps
duration: 5m
system: etcd 3.4
cluster: {nodes: 3}
faults: [{every: 30s, for: 5s, isolate: follower}]
settle: 10s
