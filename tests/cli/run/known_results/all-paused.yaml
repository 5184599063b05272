scenario: A pause of all members says nothing about the failover time
system: etcd
cluster: {nodes: 3}
duration: 90s
faults:
  - {at: 10s..11s, for: 10s, crash: leader}
  - {at: 40s, for: 20s, pause: all}
expect: [failover_time.max < 5s]
