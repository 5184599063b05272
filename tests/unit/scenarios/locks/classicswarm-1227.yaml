scenario: A Consul TTL of 15 s gives a failover of 40 s
system: consul_lock
cluster: {nodes: 2}
duration: 3m
workload: {interval: 1s}
faults: [{at: 60s..75s, kill: leader}]
variants:
  - {name: reported, set: {expect: [downtime.max > 37s, downtime.max < 46s]}}
  - {name: fixed, set: {consul_lock.SessionTTL: 10, consul_lock.LockDelay: 5, expect: [downtime.max < 26s]}}
