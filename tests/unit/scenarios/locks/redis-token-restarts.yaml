scenario: Redis forgets its counter, so fencing refuses the next holder
system: redis_lock
redis_lock: {timeout: 6}
cluster: {nodes: 3}
duration: 1m
workload: {interval: 1s, guard: fencing}
faults: [{at: 10s, stop: leader}, {at: 20s..22s, for: 1s, kill: store}]
variants:
  - {name: volatile, set: {expect: [write_outage.max > 30s]}}
  - {name: appendonly, set: {redis_lock.stored_as: key, expect: [write_outage.max < 3s]}}
