scenario: "A production library with pre-vote elects no leader, although two of three servers work"
about: |
  This scenario shows a deadlock of pre-vote in dqlite's C Raft library 0.15. Look at
  `recovery_time`. The variant `raft` has a leader again; `libraft` does not until n3 returns:

      conclave run scenarios/real/pre-vote-that-tells-no-term.yaml --variant libraft --seed 1

    1. The leader n2 asks n1 to take over, but no server hears n1. n1 starts one election
       after the other and raises its term. n2 continues to lead and to write.
    2. n3 crashes for good, and n1 restarts. n2 loses quorum and steps down.
    3. From 15 s on, n1 and n2 are connected. Only n2 can win, because its log is longer. But
       n2 asks for a term that is lower than the term of n1, so n1 refuses.
    4. In Raft, the refusal contains the newer term (paper, figure 2), and n2 asks again with
       a later one. The library's answer to a pre-vote repeats the requested term, so n2 never
       learns the newer one.

  Pull request 281 of canonical/raft introduced this answer to solve another deadlock. Issue
  1796 of openraft describes the same state.
duration: 2m
settle: 0s
seed: 1
cluster: {nodes: 3}
algorithm: raft
raft: {election_timeout: 1s..2s, heartbeat_interval: 100ms, pre_vote: true}
libraft: {election_timeout: 1s, heartbeat_timeout: 100ms, pre_vote: true}
network: {latency: 5ms}
workload: {interval: 100ms, guard: quorum}
faults:
  - {at: 3s, transfer: n2}
  - {at: 5s, for: 10s, isolate: n1, direction: out}
  - {at: 5s, transfer: n1}
  - {at: 9s, for: 6s, isolate: n1}
  - {at: 9s, crash: n3}
  - {at: 10s, for: 100ms, crash: n1}
expect:
  - safety_violations == 0
  - recovery_time < 10s # counted from the end of the last fault, at 15 s
variants:
  - {name: raft, set: {algorithm: raft}}
  - {name: libraft, set: {algorithm: libraft, expect: [safety_violations == 0, recovery_time > 10s]}}
  - {name: libraft without pre-vote, set: {algorithm: libraft, libraft.pre_vote: false}}
