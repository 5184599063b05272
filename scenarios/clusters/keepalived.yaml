scenario: "Prediction: how fast a real keepalived takes over an address"
about: |
  Three routers have different priorities and the default times. The master is killed, stopped or
  frozen. results/accuracy.md compares this with real routers.
duration: 30s
settle: 0s
seed: 1
cluster: {nodes: 3, priorities: {n1: 100, n2: 90, n3: 80}}
system: keepalived
keepalived: {advert_int: 1}
network: {latency: 21us..31us}
variants:
  - {name: kill, set: {faults: [{at: 15s..16s, kill: leader}]}}
  - {name: stop, set: {faults: [{at: 15s..16s, stop: leader}]}}
  - {name: freeze, set: {faults: [{at: 15s..16s, pause: leader}]}}
