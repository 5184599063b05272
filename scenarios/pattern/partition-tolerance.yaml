scenario: "Claim: Raft's partition tolerance is high, Bully's low"
about: |
  Claim: Partition tolerance is high for Raft, low for Bully, and medium for leases.

  Source: common comparisons of algorithms; Cloudflare 2020-11-02 and Howard and Abraham 2020 for partial partitions

  Verdict: True for complete partitions. If only some links fail, Raft needs pre-vote and check-quorum.

  Seeds: 1..12

  Metrics: availability effective_split_brain_time elections

  There are three kinds of partition:
    - The leader is on the minority side for ten minutes. Raft elects a leader on the majority
      side, and the lease on the side of its store. Bully has split brain.
    - In the star, only n1 reaches the others for ten minutes, and another server leads. With
      pre-vote alone, n1 still hears the leader, so it refuses each pre-vote and never becomes a
      candidate. With check-quorum as well, n1 becomes the leader.
    - A follower is isolated for 10 s of every 20 s. In plain Raft, each return causes an
      election. Pre-vote with check-quorum prevents nearly all of them.
duration: 20m
settle: 2m
seed: 1

cluster: {nodes: 5}
algorithm: raft
network: {latency: "uniform(1ms, 5ms)"}
workload: {interval: 200ms, guard: quorum}
faults:
  - {at: 4m, transfer: n1}
  - {at: 5m, for: 10m, partition: [[n1, n2], [n3, n4, n5]]}

variants:
  - {name: raft, set: {expect: [safety_violations == 0, availability > 99%, effective_split_brain_time == 0s]}}
  - name: bully
    set: {algorithm: bully, workload.guard: none,
          faults: [{at: 5m, for: 10m, partition: [[n1, n2, n3], [n4, n5]]}],   # n5 leads
          expect: [safety_violations == 0, effective_split_brain_time > 9m]}
  - name: lease, store with the majority
    set: {algorithm: lease, workload.guard: fencing,
          faults: [{at: 5m, for: 10m, isolate: leader}],
          expect: [safety_violations == 0, effective_split_brain_time == 0s, availability > 98%, availability < 99.5%]}
  - name: raft with pre-vote alone, in a star
    set: {raft.pre_vote: true, faults: [{at: 4m, transfer: n3}, {at: 5m, for: 10m, block: {from: [n2, n3, n4, n5], to: [n2, n3, n4, n5]}}],
          expect: [safety_violations == 0, availability < 60%]}
  - name: raft with pre-vote and check-quorum, in a star
    set: {raft.pre_vote: true, raft.check_quorum: true,
          faults: [{at: 4m, transfer: n3}, {at: 5m, for: 10m, block: {from: [n2, n3, n4, n5], to: [n2, n3, n4, n5]}}],
          expect: [safety_violations == 0, availability > 99%]}
  - name: raft, follower cut in and out every 10 s
    set: {faults: [{every: 20s, for: 10s, isolate: n5}],
          expect: [safety_violations == 0, elections > 50]}
  - name: raft with pre-vote and check-quorum, the same
    set: {raft.pre_vote: true, raft.check_quorum: true, faults: [{every: 20s, for: 10s, isolate: n5}],
          expect: [safety_violations == 0, availability > 99.9%, elections <= 2]}
