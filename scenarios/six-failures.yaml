scenario: Six failures in two data centres and a witness
about: |
  Which algorithm should elect the one active job scheduler? `--each-fault` runs each failure
  alone, and prints a table of failures by algorithms:

      conclave sweep six-failures --vary algorithm=raft,bully,lease --each-fault --runs 40
      conclave plot six-failures.db -o six-failures.svg

  All algorithms have the same timeout, transport and guard, and each seed draws Bully's ranks.
  The leader writes to a resource outside the cluster, which accepts every write. Try
  `--set workload.guard=fencing`, and `--set bully.require_majority=true`.
duration: 5m

cluster:
  nodes: 7
  priorities: shuffled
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
leader_change_cost: 0s   # only downtime counts
raft: {pre_vote: true, check_quorum: true}
bully: {takeover: false}   # as in the others, a node that returns leaves the leader alone
lease: {store: replicated, store_nodes: 3}

# Each write takes time, so a pause can interrupt one.
workload: {interval: 100ms, duration: 100ms, guard: none, acknowledged_by: resource}

faults:
  - {name: leader crashes, at: 30s..35s, for: 30s, crash: leader}
  - {name: leader pauses, at: 75s..80s, for: 30s, pause: leader}
  - {name: dc1 isolated, at: 120s..125s, for: 30s, partition: [dc1, [dc2, witness]]}
  - {name: dc2 loses power, at: 165s..170s, for: 30s, crash: dc2}
  - {name: witness down, at: 210s..215s, for: 30s, crash: witness}
  - {name: dc1-dc2 link down, at: 255s..260s, for: 30s, block: {between: [dc1, dc2]}}
