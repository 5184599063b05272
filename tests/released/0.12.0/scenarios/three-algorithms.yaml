scenario: Three algorithms lose their leader, at default timeouts from 0.1 s to 15 s
about: |
  Raft, Bully and a Kubernetes lease meet the same three faults, each with its own defaults:

      conclave sweep three-algorithms --runs 100 --db three.db
      conclave plot three.db --kind lanes -o lanes.svg

  This mostly compares timeouts, which range from 0.1 s to 15 s. And only Raft has a guard against
  the writes of an old leader. For a fair comparison, use `three-faults`.
duration: 140s
seed: 1

cluster:
  nodes: 5

algorithm: raft

network:
  latency: 1ms..5ms

faults:
  - {at: 10s..12s, for: 25s, crash: leader}
  - {at: 50s..52s, for: 25s, isolate: leader}
  - {at: 90s..92s, for: 25s, pause: leader}

variants:
  - {name: raft, set: {algorithm: raft}}
  - {name: bully, set: {algorithm: bully}}
  - {name: lease, set: {algorithm: lease}}
