scenario: "Prediction: how fast a real etcd cluster replaces its leader"
about: |
  Three servers have the default times of etcd 3.4. Their leader is killed, stopped or frozen.
  results/accuracy.md compares this with real servers.
duration: 40s
settle: 0s
seed: 1
cluster: {nodes: 3}
system: etcd 3.4
etcd: {heartbeat-interval: 100, election-timeout: 1000}
network: {latency: 183us..251us}
variants:
  - {name: kill, set: {faults: [{at: 10s..11s, kill: leader}]}}
  - {name: stop, set: {faults: [{at: 10s..11s, stop: leader}]}}
  - {name: freeze, set: {faults: [{at: 10s..11s, pause: leader}]}}
