scenario: "Partial connectivity: a chain of three"
about: |
  This scenario shows false failovers in a chain of three servers. Look at
  `false_failovers`.

  The leader n1 and n3 lose their link to each other. n2 still reaches both, so n1 still has a
  majority (n1 and n2).

    - Without pre-vote, n3 no longer hears the leader and starts an election. Its higher term
      deposes n1. The leadership changes until n2 wins; then it is stable. This takes one to
      four false failovers, depending on the seed.
    - With pre-vote there is no election: n2 still hears the leader and refuses.

  This is the "chained" scenario of Omni-Paxos (Ng, Haridi, Carbone, EuroSys 2023). The
  endless leader changes that the paper reports are those of Multi-Paxos.
duration: 90s
settle: 15s
seed: 6

cluster:
  nodes: 3

algorithm: raft
raft:
  election_timeout: 500ms..1s
  heartbeat_interval: 100ms

network:
  latency: uniform(1ms, 3ms)

faults:
  - {at: 5s, transfer: n1}
  - {at: 10s, for: 60s, block: {from: n1, to: n3}}
  - {at: 10s, for: 60s, block: {from: n3, to: n1}}

variants:
  - {name: plain, set: {raft.pre_vote: false}}
  - {name: pre-vote, set: {raft.pre_vote: true}}
  - {name: pre-vote + check-quorum, set: {raft.pre_vote: true, raft.check_quorum: true}}

expect:
  - safety_violations == 0
  - sometimes: false_failovers >= 2
  - sometimes: false_failovers == 0
