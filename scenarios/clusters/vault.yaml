scenario: "Prediction: how fast a real Vault cluster replaces its leader"
about: |
  Three servers have the times for production. The leader is killed, stopped or frozen.
  results/accuracy.md compares this with real servers.
duration: 40s
settle: 0s
seed: 1
cluster: {nodes: 3}
system: vault 2.0
vault: {performance_multiplier: 1}
network: {latency: 363us..1017us}
workload: {interval: 100ms, guard: quorum}
variants:
  - {name: kill, set: {faults: [{at: 20s..21s, kill: leader}]}}
  - {name: stop, set: {faults: [{at: 20s..21s, stop: leader}]}}
  - {name: freeze, set: {faults: [{at: 20s..21s, pause: leader}]}}
