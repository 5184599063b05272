scenario: "Prediction: how fast a real MongoDB replica set replaces its leader"
about: |
  Three members have an election timeout of 2.5 s. The leader is killed, stopped or frozen.
  results/accuracy.md compares this with real servers.
duration: 50s
settle: 0s
seed: 1
cluster: {nodes: 3}
system: mongodb
mongodb: {electionTimeoutMillis: 2500}
network: {latency: 444us..1587us}
workload: {interval: 100ms, guard: quorum}
variants:
  - {name: kill, set: {faults: [{at: 20s..22s, kill: leader}]}}
  - {name: stop, set: {faults: [{at: 20s..22s, stop: leader}]}}
  - {name: freeze, set: {faults: [{at: 20s..22s, pause: leader}]}}
