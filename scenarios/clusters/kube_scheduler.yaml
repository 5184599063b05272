scenario: "Prediction: how fast a real kube-scheduler replaces its leader"
about: |
  Three schedulers have the default times, and one API server keeps their lease. The leader is
  killed, stopped or frozen. results/accuracy.md compares this with real servers.
duration: 70s
settle: 0s
seed: 1
cluster: {nodes: 3}
system: kubernetes
kubernetes: {LeaderElectionReleaseOnCancel: true}
network: {latency: 487us..1513us}
variants:
  - {name: kill, set: {faults: [{at: 30s..32s, kill: leader}]}}
  - {name: stop, set: {faults: [{at: 30s..32s, stop: leader}]}}
  - {name: freeze, set: {faults: [{at: 30s..32s, pause: leader}]}}
