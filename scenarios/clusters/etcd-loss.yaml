scenario: "Prediction: how many terms a real etcd cluster begins under packet loss"
about: |
  Three servers have pre-vote and short times. For 20 s, the network loses packets.
  results/accuracy.md compares this with real servers.
duration: 30s
settle: 0s
seed: 1
cluster: {nodes: 3}
system: etcd 3.4
etcd: {heartbeat-interval: 20, election-timeout: 200, pre-vote: true}
network: {latency: 183us..251us}
variants:
  - {name: loss-5, set: {faults: [{at: 10s, loss: 5%}]}}
  - {name: loss-10, set: {faults: [{at: 10s, loss: 10%}]}}
  - {name: loss-20, set: {faults: [{at: 10s, loss: 20%}]}}
  - {name: loss-30, set: {faults: [{at: 10s, loss: 30%}]}}
