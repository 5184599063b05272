scenario: "Comparison with the etcd server: crashes, pauses, cuts and loss"
about: |
  This scenario compares our model of etcd with the unchanged server. Look at `downtime.max`
  and `elections`. results/accuracy.md has the results.

  By default, the scenario runs the model. For the server, build it
  (analysis/manual/program-servers.md), and add `--program etcd.yaml` and
  `--set network.transport=datagram`, because the server brings its own TCP.
duration: 15s
settle: 0s
cluster: {nodes: 3}
system: etcd
network: {latency: "uniform(1ms, 3ms)"}
disk: {sync: 1ms}
expect:
  - safety_violations == 0
variants:
  - {name: leader crashes, set: {faults: [{at: 5s..6s, for: 5s, crash: leader}]}}
  - {name: leader stops, set: {faults: [{at: 5s..6s, for: 5s, stop: leader}]}}
  - {name: leader pauses for 5 s, set: {faults: [{at: 5s..6s, for: 5s, pause: leader}]}}
  - {name: leader pauses for 1.2 s, set: {faults: [{at: 5s..6s, for: 1200ms, pause: leader}]}}
  - {name: leader is cut off for 5 s, set: {faults: [{at: 5s..6s, for: 5s, isolate: leader}]}}
  - {name: leader is cut off for 0.9 s, set: {faults: [{at: 5s..6s, for: 900ms, isolate: leader}]}}
  - {name: follower returns, set: {faults: [{at: 5s..6s, for: 4s, isolate: follower}]}}
  - {name: leader loses 30 %, set: {faults: [{at: 5s..6s, for: 8s, loss: 30%, of: leader}]}}
