scenario: Job scheduler in two data centres and a witness
about: |
  Six failures of the cluster of a job scheduler. `--each-fault` runs each of them alone:

      conclave sweep scheduler --vary algorithm=raft,bully,lease --each-fault --runs 20

  The timeouts are equal, but only Raft has a guard against the writes of an old leader, and Bully's
  leader is always the witness. For a fair comparison, use `six-failures`.
duration: 12m

cluster:
  nodes: 7
  # The lease's store has a server in each region.
  regions: {dc1: [n1, n2, n3, store], dc2: [n4, n5, n6, store], witness: [n7, store]}

network:
  transport: tcp
  latency: 0.2ms..1ms
  loss: 0.1%
  links:
    - {between: [dc1, dc2], latency: 8ms..12ms}
    - {between: [dc1, witness], latency: 25ms..35ms}
    - {between: [dc2, witness], latency: 25ms..35ms}

algorithm: raft
failure_timeout: 5s
raft: {pre_vote: true, check_quorum: true}
lease: {store: replicated, store_nodes: 3}

faults:
  - {name: leader crashes, at: 60s..65s, for: 1m, crash: leader}
  - {name: leader pauses, at: 180s..185s, for: 12s, pause: leader}
  - {name: dc1 isolated, at: 240s..245s, for: 1m, partition: [dc1, [dc2, witness]]}
  - {name: dc2 loses power, at: 360s..365s, for: 1m, crash: dc2}
  - {name: witness down, at: 480s..485s, for: 1m, crash: witness}
  - {name: dc1-dc2 link down, at: 600s..605s, for: 1m, block: {between: [dc1, dc2]}}
