scenario: "A production library loses a committed entry: it counts entries that a follower does not have"
about: |
  This scenario shows a bug in dqlite's C Raft library 0.15 that loses a committed entry. Look
  at `safety_violations`. The variant `raft` is correct; `libraft` violates leader_completeness:

      conclave run scenarios/real/answer-for-another-log.yaml --variant libraft --seed 1

    1. n3 leads and writes an operation that no other server receives.
    2. n1 becomes the leader and sends an empty AppendEntries to n3. The library answers with
       the end of n3's own log, although the request did not confirm that entry.
    3. Before the answer arrives, n1 writes another operation at the same index. No other
       server receives it.
    4. The answer arrives. n1 concludes that n3 has stored the new operation, and commits it.
    5. n1 crashes. The next leader does not have the committed operation.
duration: 10s
settle: 0s
seed: 1
cluster: {nodes: 3}
algorithm: raft
raft: {election_timeout: 150ms..300ms, heartbeat_interval: 50ms, pre_vote: true}
libraft: {election_timeout: 150ms, heartbeat_timeout: 50ms, pre_vote: true}
network: {latency: 2ms}
workload: {interval: 2s, guard: quorum}
phases: fixed # the faults are timed to the operations
faults:
  - {at: 3500ms, transfer: n3}
  - {at: 3900ms, for: 1850ms, block: {from: n3, to: [n1, n2]}} # the operation of 4 s stays on n3
  - {at: 5800ms, transfer: n1}
  # n3's answers to heartbeats arrive after the operation of 6 s, which stays on n1.
  - {at: 5900ms, for: 110ms, hold: {from: n3, to: n1}}
  - {at: 5999ms, for: 21ms, block: {from: n1, to: [n2, n3]}}
  - {at: 6020ms, crash: n1}
expect:
  - safety_violations == 0
variants:
  - {name: raft, set: {algorithm: raft}}
  - {name: libraft, set: {algorithm: libraft, expect: [safety_violations > 0]}}
