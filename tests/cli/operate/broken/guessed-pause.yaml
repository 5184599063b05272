# As `logs` writes it: the lines allow several faults, and the scenario assumes a pause.
duration: 40s
system: etcd
etcd: {pre-vote: false}
cluster: {nodes: 3}
network: {latency: 200us..500us}
faults: [{at: 10s, for: 2500ms, pause: leader}, {at: 25s, for: 2500ms, pause: leader}]
observed: {changes: 2, possible_faults: [pause, follower_cut, store, crash], assumed_faults: [pause], silence: 2500ms}
assumed:
  faults.0: {at: 10s, for: 2500ms, pause: leader}
