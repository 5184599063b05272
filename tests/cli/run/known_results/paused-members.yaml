scenario: Paused members do not keep an older leader from taking over
algorithm: bully
seed: 1
cluster: {nodes: 5}
duration: 30s
faults:
  - {at: 5s, for: 10s, isolate: n5}
  - {at: 10s, pause: [n1, n2]}
  - {at: 15s, block: {from: n5, to: n4}}
expect: [leader_changes == 2]
