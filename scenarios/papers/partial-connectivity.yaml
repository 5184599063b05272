scenario: "Partial connectivity: five broken networks from the literature"
about: |
  This scenario runs five networks in which some links break at 10 s and stay broken. Look at
  the last minute of `availability` and `elections`: is there a leader that reaches a
  majority, and does it stay?

  From Omni-Paxos (Ng, Haridi and Carbone, EuroSys 2023):
    - `quorum-loss`: n2 is the centre of a star. The leader is a leaf.
    - `constrained`: the same star, but n2 loses the leader first, so the log of n2 is old. No
      server reaches the leader.
    - `chained`: a chain of three servers. The leader is at one end.

  From Howard and Abraham (Raft does not guarantee liveness in the face of network faults,
  2020):
    - `H1`: three servers reach each other. Each of the other two has a single link to one of
      them.
    - `H2`: three servers reach each other. The leader has a single link to one of them, and
      the fifth server has crashed.

  Choose the algorithm with `--set algorithm=NAME`. Raft's leader moves to the position of the
  original incident. Other algorithms choose their leader themselves: n1 for Viewstamped
  Replication, otherwise n5 or the server with the highest number.
duration: 130s
seed: 10

cluster:
  nodes: 5

algorithm: raft

network:
  latency: uniform(1ms, 3ms)

workload:
  interval: 20ms

variants:
  - name: quorum-loss
    set:
      faults:
        - {at: 5s, transfer: n3}
        - {at: 10s, block: {from: [n1, n3, n4, n5], to: [n1, n3, n4, n5]}}
  - name: constrained
    set:
      faults:
        - {at: 5s, transfer: n3}
        - {at: 10s, block: {from: n2, to: leader}}
        - {at: 10s, block: {from: leader, to: n2}}
        - {at: 10300ms, block: {from: [n1, n3, n4, n5], to: [n1, n3, n4, n5]}}
  - name: chained
    set:
      cluster.nodes: 3
      faults:
        - {at: 5s, transfer: n3}
        - {at: 10s, block: {from: [n1, n3], to: [n1, n3]}}
  - name: H1
    set:
      faults:
        - {at: 5s, transfer: n3}
        - {at: 10s, block: {from: n4, to: [n1, n3, n5]}}
        - {at: 10s, block: {from: [n1, n3, n5], to: n4}}
        - {at: 10s, block: {from: n5, to: [n1, n2]}}
        - {at: 10s, block: {from: [n1, n2], to: n5}}
  - name: H2
    set:
      faults:
        - {at: 2s, crash: n5}
        - {at: 6s, transfer: n4}
        - {at: 10s, block: {from: n4, to: [n1, n3]}}
        - {at: 10s, block: {from: [n1, n3], to: n4}}
