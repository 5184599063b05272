scenario: "Prediction: how fast real KRaft controllers replace the active one"
about: |
  Three controllers of Kafka 4.1 have the default times. The active one is killed, stopped, frozen
  or isolated. results/accuracy.md compares this with real servers.
duration: 50s
settle: 0s
seed: 1
cluster: {nodes: 3}
system: kafka 4.1
network: {latency: 589us..963us}
variants:
  - {name: kill, set: {faults: [{at: 20s..24s, kill: leader}]}}
  - {name: stop, set: {faults: [{at: 20s..24s, stop: leader}]}}
  - {name: freeze, set: {faults: [{at: 20s..24s, pause: leader}]}}
  - {name: cut, set: {faults: [{at: 20s..24s, isolate: leader}]}}
