# The two variants differ only in the random stream of their faults.
duration: 60s
settle: 5s
cluster: {nodes: 3}
system: etcd 3.4
variants:
  - {name: A, set: {faults: [{every: 8s..12s, for: 1s..4s, isolate: random, stream: 1}]}}
  - {name: B, set: {faults: [{every: 8s..12s, for: 1s..4s, isolate: random, stream: 2}]}}
