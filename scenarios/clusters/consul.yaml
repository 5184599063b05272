scenario: "Prediction: how fast a real Consul cluster replaces its leader"
about: |
  Three servers have the times for production. Consul 1.19 is the oldest known version; like the
  measured 1.7, it has no pre-vote. The leader is killed, stopped or frozen.
  results/accuracy.md compares this with real servers.
duration: 40s
settle: 0s
seed: 1
cluster: {nodes: 3}
system: consul 1.19
consul: {raft_multiplier: 1}
network: {latency: 344us..1019us}
workload: {interval: 100ms, guard: quorum}
variants:
  - {name: kill, set: {faults: [{at: 20s..21s, kill: leader}]}}
  - {name: stop, set: {faults: [{at: 20s..21s, stop: leader}]}}
  - {name: freeze, set: {faults: [{at: 20s..21s, pause: leader}]}}
