scenario: What a sound cluster takes in its stride
about: |
  For planted bugs that break no promise but disturb: servers that come and go, a leader that crashes now
  and then, one that hands over. The figures hold for the unchanged program with room to spare.
duration: 5m
settle: 20s
seed: 1
cluster: {nodes: 5}
algorithm: raft
raft: {election_timeout: 150ms..300ms, heartbeat_interval: 50ms, pre_vote: thesis}
network: {latency: "uniform(1ms, 5ms)"}
workload: {interval: 50ms, guard: quorum}
faults:
  - {at: 1s, transfer: n1}
  - {every: 10s, for: 5s, isolate: n5}
variants:
  - name: comes and goes
    set: {expect: [safety_violations == 0, spurious_elections <= 1, term_growth <= 3]}
  - name: crashes
    set:
      raft.pre_vote: false
      faults: [{every: 3s..4s, for: 1500ms, crash: leader}]
      expect: [safety_violations == 0, spurious_elections <= 2, split_votes < 12, downtime.max < 1s]
  - name: transfers
    set:
      network.latency: "uniform(1ms, 40ms)"
      workload.interval: 5ms
      faults: [{every: 2s, transfer: random}]
      expect: [safety_violations == 0, elections > 100, availability >= 98.5%]
