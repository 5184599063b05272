scenario: Three algorithms lose their leader, at default timeouts from 0.1 s to 15 s
about: |
  Raft, Bully and a Kubernetes lease meet the same three faults, each with its default timeouts.
  Look at `downtime` and at `effective_split_brain_time`:

      conclave sweep three-algorithms --runs 100 --db three.db
      conclave plot three.db --kind lanes -o lanes.svg

  Raft and Bully fail over within a fraction of a second. Bully needs no quorum, so it has split
  brain for as long as the partition lasts. A lease must expire before another node can take it,
  and a holder that resumes after a pause acts as leader until its renewal fails.

  `--set failure_timeout=5s` compares the three at equal timeouts.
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
