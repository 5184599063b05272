scenario: "Prediction: how fast real Kafka brokers with ZooKeeper replace their controller"
about: |
  Three brokers of Kafka 3.9 have sessions of 6 s with one ZooKeeper server. The controller is killed,
  stopped, frozen or isolated. results/accuracy.md compares this with real servers.
duration: 50s
settle: 0s
seed: 1
cluster: {nodes: 3}
system: kafka_zookeeper 3.9
kafka_zookeeper: {zookeeper.session.timeout.ms: 6000, tickTime: 2000}
network: {latency: 255us..419us}
variants:
  - {name: kill, set: {faults: [{at: 20s..24s, kill: leader}]}}
  - {name: stop, set: {faults: [{at: 20s..24s, stop: leader}]}}
  - {name: freeze, set: {faults: [{at: 20s..24s, pause: leader}]}}
  - {name: cut, set: {faults: [{at: 20s..24s, isolate: leader}]}}
