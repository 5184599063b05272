scenario: Three faults of the leader
about: |
  The leader crashes, is isolated, and pauses. Raft, Bully and a lease have the same timeout,
  transport and guard, and each seed draws Bully's ranks:

      conclave sweep three-faults --runs 100 --db three.db
      conclave plot three.db --kind lanes -o lanes.svg

  The leader writes to a resource outside the cluster, which accepts every write. So an old leader
  can write until it learns of its successor. Try `--set workload.guard=fencing`.
duration: 160s
seed: 1

cluster: {nodes: 5, priorities: shuffled}
network: {transport: tcp, latency: 1ms..5ms}

algorithm: raft
failure_timeout: 5s
leader_change_cost: 0s   # only downtime counts
raft: {pre_vote: true, check_quorum: true}
bully: {takeover: false}   # as in the others, a node that returns leaves the leader alone

# Each write takes time, so a pause can interrupt one.
workload: {interval: 100ms, duration: 100ms, guard: none, acknowledged_by: resource}

faults:
  - {name: leader crashes, at: 25s..30s, for: 25s, crash: leader}
  - {name: leader isolated, at: 70s..75s, for: 25s, isolate: leader}
  - {name: leader pauses, at: 115s..120s, for: 25s, pause: leader}

variants:
  - {name: raft, set: {algorithm: raft}}
  - {name: bully, set: {algorithm: bully}}
  - {name: bully with majority, set: {algorithm: bully, bully.require_majority: true}}
  - {name: lease, set: {algorithm: lease}}
