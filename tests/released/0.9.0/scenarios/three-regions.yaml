scenario: Raft, Bully and a lease in three regions, at equal timeouts
about: |
  Five nodes in three regions meet the same faults with each algorithm: the leader pauses every one
  to two minutes, Europe is isolated, the leader crashes, and the network loses 40 % of its packets.
  Look at `downtime` and at `split_brain`:

      conclave sweep three-regions --runs 30

  Three settings make the comparison fair. `failure_timeout` gives all algorithms the same time to
  notice a failure. All of them use TCP. The lease's store has a place, in the US, so it stays with
  the majority; Raft and Bully have no store, and ignore that word.

  Bully needs no quorum, so both sides of the partition have a leader. The holder of a lease
  that resumes after a long pause acts as leader until its renewal fails.
duration: 10m
settle: 30s
seed: 1

cluster:
  nodes: 5
  regions: {eu: [n1, n2], us: [n3, n4, store], ap: [n5]}

algorithm: raft
failure_timeout: 5s

network:
  transport: tcp
  latency: 1ms..3ms
  loss: 0.1%
  links:
    - {between: [eu, us], latency: 40ms..60ms}
    - {between: [eu, ap], latency: 90ms..130ms}
    - {between: [us, ap], latency: 80ms..120ms}

faults:
  - {every: 60s..120s, until: 5m, for: 1s..12s, pause: leader}
  - {at: 330s..335s, for: 45s, partition: [eu, [us, ap]]}
  - {at: 420s..425s, for: 20s, crash: leader}
  - {at: 480s..485s, for: 30s, loss: 40%}

variants:
  - {name: raft, set: {algorithm: raft, expect: [split_brain == 0]}}
  - {name: bully, set: {algorithm: bully, expect: [split_brain > 0]}}
  - {name: lease, set: {algorithm: lease}}
