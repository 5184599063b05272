scenario: "Prediction: how fast real sentinels replace a Redis master"
about: |
  A master and two replicas are watched by three sentinels. The times are those of the example in
  Redis's manual. The master is killed, stopped or frozen. results/accuracy.md compares this
  with real servers.
duration: 90s
settle: 0s
seed: 1
cluster: {nodes: 3}
system: redis_sentinel
redis_sentinel: {quorum: 2, down-after-milliseconds: 5000, failover-timeout: 60000, parallel-syncs: 1}
network: {latency: 61us..115us}
variants:
  - {name: kill, set: {faults: [{at: 60s..70s, kill: leader}]}}
  - {name: stop, set: {faults: [{at: 60s..70s, stop: leader}]}}
  - {name: freeze, set: {faults: [{at: 60s..70s, pause: leader}]}}
