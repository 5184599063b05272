scenario: "Comparison with client-go: crashes, pauses and cuts"
about: |
  This scenario compares our model `lease` with the unchanged leader election of client-go. Look
  at `downtime.max` and `elections`. results/accuracy.md has the results.

  By default, the scenario runs the model. For the library, build the example client_go
  (analysis/manual/program-protocol.md), and add `--program ./client_go`.
duration: 70s
settle: 0s
cluster: {nodes: 3}
algorithm: lease
network: {transport: datagram, latency: "uniform(1ms, 3ms)"}
variants:
  - {name: crash, set: {faults: [{at: 10s..20s, for: 30s, crash: leader}]}}
  - {name: pause, set: {faults: [{at: 10s..20s, for: 30s, pause: leader}]}}
  - {name: cut, set: {faults: [{at: 10s..20s, for: 30s, isolate: leader}]}}
