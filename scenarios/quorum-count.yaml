scenario: What can go wrong with each kind of quorum
about: |
  This scenario shows the risk of each value of `raft.quorum`. Look at `safety_violations`,
  `leader_overlap_time` and `availability`.

  Five servers get three faults: a partition separates two servers from three before the first
  election, the leader crashes, and n5 crashes.

    - `majority`: any two majorities share a server. There is one leader, for 99.1 % of the
      time.
    - `count 2`: two votes are enough, so both sides of the partition elect a leader. Both
      lead for 9.8 s, in 195 of 200 seeds even in the same term (`election_safety`). A
      resource without a guard accepts about 196 writes of the older leader. Committed entries
      can be lost (`leader_has_quorum`). The variant expects these violations, so they do
      not fail it.
    - `all`: this is safe, but one failed server prevents every election. Availability is 56.9
      %.
    - `weighted, n5 heavy`: n5 has four of eight votes. Without n5, the other servers have no
      majority. Availability is 79 %. It is 70 % if n5 was the leader, because then both
      crashes hit n5.

  All values are means over 200 seeds per variant.
duration: 60s
settle: 10s
seed: 1

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 150ms..300ms
  heartbeat_interval: 50ms
  check_quorum: true

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 50ms
  guard: none

faults:
  - {at: 0s, for: 10s, partition: [[n1, n2], [n3, n4, n5]]}
  - {at: 20s, for: 10s, crash: leader}
  - {at: 40s, for: 10s, crash: n5}

variants:
  - name: majority
  - name: count 2
    set:
      # Two such quorums need not overlap, so `check` warns of it.
      raft.quorum: 2
      expect: [safety_violations > 0, leader_overlap_time > 5s, stale_writes > 0]
  - name: all
    set:
      raft.quorum: all
      expect: [safety_violations == 0, leader_overlap_time == 0, availability < 60%]
  - name: weighted, n5 heavy
    set:
      raft.quorum: weighted
      cluster.weights: {n5: 4}
      expect: [safety_violations == 0, leader_overlap_time == 0, availability < 90%]

expect:
  - safety_violations == 0
  - leader_overlap_time < 1s
  - availability > 98%
