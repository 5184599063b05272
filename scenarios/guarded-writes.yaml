scenario: The leader crashes, is isolated, and pauses
about: |
  The faults and the timeout of `three-faults`, with different guards for the leader's writes.
  Raft writes to its own log, which needs a quorum. The others write to a resource outside the
  cluster, which accepts every write unless it checks a fencing token:

      conclave sweep guarded-writes --each-fault --runs 40
      conclave plot guarded-writes.db -o guarded-writes.svg

  `three-faults` gives all algorithms the same guard.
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
  - {name: Raft + quorum, set: {workload.guard: quorum, workload.acknowledged_by: majority}}
  - {name: Bully unguarded, set: {algorithm: bully}}
  - {name: Lease unguarded, set: {algorithm: lease}}
  - {name: Lease + fencing, set: {algorithm: lease, workload.guard: fencing}}
