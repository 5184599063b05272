scenario: Winners that pause at once cause a storm
algorithm: raft
raft: {rules: etcd, election_timeout: 3s..6s, heartbeat_interval: 1s}
cluster: {nodes: 3}
duration: 10m
workload: {interval: 1s, guard: auto}
faults:
  - {at: 60s, for: 10s, kill: leader}
  - {when: any leads, at: 60s, for: 37s, pause: it}
expect: [storms == 1]
