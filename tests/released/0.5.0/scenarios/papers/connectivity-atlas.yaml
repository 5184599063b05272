scenario: "Connectivity atlas: elections in every connected network of three to five servers"
about: |
  This scenario is the base of the connectivity atlas in results/papers. Look at
  `availability` and `elections`.

  The atlas adds one variant for each connected graph of three, four and five servers, with
  each server in each position once. The links that are not in the graph fail at 10 s. In the
  steady part of the atlas they stay broken. In the flapping part they fail for 10 s of every
  20 s.

  Here the graph is a chain of three servers: n1 and n3 lose their link. Choose the algorithm
  with `--set algorithm=NAME`.
duration: 130s
seed: 6

cluster:
  nodes: 3

algorithm: raft

network:
  latency: uniform(1ms, 3ms)

faults:
  - {at: 10s, block: {from: [n1, n3], to: [n1, n3]}}

expect:
  - safety_violations == 0
