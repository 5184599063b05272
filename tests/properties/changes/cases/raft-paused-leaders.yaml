algorithm: raft
raft: {rules: etcd, election_timeout: 3s..6s, heartbeat_interval: 1s, tick_interval: 200ms}
cluster: {nodes: 3}
workload: {interval: 100ms}
duration: 3m
faults: [{when: any leads, pause: it, for: 10s}]
