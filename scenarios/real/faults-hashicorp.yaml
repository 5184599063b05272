scenario: "Comparison with hashicorp/raft: crashes, pauses and cuts"
about: |
  This scenario compares our model of hashicorp/raft with the unchanged library. Look at
  `downtime.max` and `elections`. results/accuracy.md has the results.

  By default, the scenario runs the model. For the library, build the example hashicorp_raft
  (analysis/manual/program-protocol.md), and add `--program ./hashicorp_raft`.
duration: 12s
settle: 0s
cluster: {nodes: 3}
algorithm: hashicorp_raft
network: {latency: "uniform(1ms, 3ms)", transport: tcp}
disk: {sync: 1ms}
expect:
  - safety_violations == 0
variants:
  - {name: crash, set: {faults: [{at: 4s..5s, for: 5s, crash: leader}]}}
  - {name: pause, set: {faults: [{at: 4s..5s, for: 5s, pause: leader}]}}
  - {name: cut, set: {faults: [{at: 4s..5s, for: 5s, isolate: leader}]}}
