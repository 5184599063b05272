scenario: "Partial connectivity: the only connected server has an old log"
about: |
  This scenario shows a network in which Raft cannot elect a leader, although one server
  reaches a majority. Look at `availability`.

  First, n1 loses its link to the leader n3, so the log of n1 falls behind. Then n3 is
  isolated. n1 is now the only server that reaches n2, n4 and n5, and these three do not reach
  each other.

  Only n1 can receive the votes of a majority. But no server may vote for n1, because its log
  is older. Raft has no leader until the network heals, with or without pre-vote and
  check-quorum.

  This is the "constrained election" scenario of Omni-Paxos (Ng, Haridi, Carbone, EuroSys
  2023).
duration: 90s
settle: 15s
seed: 7

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 500ms..1s
  heartbeat_interval: 100ms

network:
  latency: uniform(1ms, 3ms)

workload:
  interval: 20ms

faults:
  - {at: 5s, transfer: n3}
  - {at: 10s, for: 60s, block: {from: n1, to: n3}}
  - {at: 10s, for: 60s, block: {from: n3, to: n1}}
  - {at: 10300ms, for: 59700ms, block: {from: [n2, n3, n4, n5], to: [n2, n3, n4, n5]}}

variants:
  - {name: plain, set: {raft.pre_vote: false}}
  - {name: pre-vote + check-quorum, set: {raft.pre_vote: true, raft.check_quorum: true}}

expect:
  - safety_violations == 0
  - availability < 60%
  - recovery_time < 10s
