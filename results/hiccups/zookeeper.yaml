scenario: "The hiccups that a real ZooKeeper ensemble rides out"
about: |
  results/accuracy.md tries the limits that `conclave survive` states for this cluster.
duration: 1m
settle: 0s
cluster: {nodes: 3}
system: zookeeper
zookeeper: {tickTime: 600, initLimit: 10, syncLimit: 6}
network: {latency: 825us..1181us}
