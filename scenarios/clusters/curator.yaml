scenario: "Prediction: how fast a real LeaderLatch of Curator replaces its leader"
about: |
  Three programs have sessions of 4 s with one ZooKeeper server. The leader is killed, stopped,
  frozen or isolated. results/accuracy.md compares this with real programs.
duration: 50s
settle: 0s
seed: 1
cluster: {nodes: 3}
system: curator
curator: {sessionTimeoutMs: 4000, tickTime: 1000}
network: {latency: 469us..810us}
variants:
  - {name: kill, set: {faults: [{at: 20s..24s, kill: leader}]}}
  - {name: stop, set: {faults: [{at: 20s..24s, stop: leader}]}}
  - {name: freeze, set: {faults: [{at: 20s..24s, pause: leader}]}}
  - {name: cut, set: {faults: [{at: 20s..24s, isolate: leader}]}}
