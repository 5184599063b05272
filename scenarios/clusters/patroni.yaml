scenario: "Prediction: how fast a real Patroni cluster replaces its leader"
about: |
  Three PostgreSQL servers have Patroni's default times, and one etcd server keeps the leader key. The
  leader, with its PostgreSQL, is killed, stopped or frozen. results/accuracy.md compares
  this with real servers.
duration: 150s
settle: 0s
seed: 1
cluster: {nodes: 3}
system: patroni 3.0.2
patroni: {ttl: 30, loop_wait: 10, retry_timeout: 10}
network: {latency: 262us..387us}
variants:
  - {name: kill, set: {faults: [{at: 60s..70s, kill: leader}]}}
  - {name: stop, set: {faults: [{at: 60s..70s, stop: leader}]}}
  - {name: freeze, set: {faults: [{at: 60s..70s, pause: leader}]}}
