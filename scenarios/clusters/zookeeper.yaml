scenario: "Prediction: how fast a real ZooKeeper ensemble replaces its leader"
about: |
  Three servers have the times of ZooKeeper's example configuration. Their leader is killed, stopped
  or frozen. results/accuracy.md compares this with real servers.
duration: 60s
settle: 0s
seed: 1
cluster: {nodes: 3}
system: zookeeper
zookeeper: {tickTime: 2000, initLimit: 10, syncLimit: 5}
network: {latency: 825us..1181us}
variants:
  - {name: kill, set: {faults: [{at: 20s..22s, kill: leader}]}}
  - {name: stop, set: {faults: [{at: 20s..22s, stop: leader}]}}
  - {name: freeze, set: {faults: [{at: 20s..22s, pause: leader}]}}
