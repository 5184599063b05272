scenario: "A production library loses a committed entry: it commits an entry of an old term by counting"
about: |
  This scenario repeats figure 8 of the Raft paper. dqlite's C Raft library 0.15 loses a
  committed entry. Look at `safety_violations` and `recovery_time`. The variant `raft` loses
  nothing; `libraft` violates leader_completeness:

      conclave run scenarios/real/commit-by-counting.yaml --variant libraft --seed 1

    1. n1 leads and writes an operation in term 3. Only n2 receives it.
    2. n5 leads and writes another operation. No other server receives it.
    3. n1 or n2 leads again and copies the old operation to a majority. A leader must not
       commit an entry of an old term only because a majority has it (paper, section 5.4.2).
       The library does.
    4. n5 can still win, because its last entry has a later term. It overwrites the committed
       entry: its log then ends with an entry of term 6 and lacks the committed entry of term
       3.
    5. The servers that have already applied the entry detect this and stop. The trace shows
       `Failed`, and there is no leader from then on.

  This is issue 220 of canonical/raft. Pull request 336 fixed it in December 2022.
duration: 10s
settle: 0s
seed: 1
cluster: {nodes: 5}
algorithm: raft
raft: {election_timeout: 150ms..300ms, heartbeat_interval: 50ms}
libraft: {election_timeout: 150ms, heartbeat_timeout: 50ms, tick: 1ms}
network: {latency: 2ms}
workload: {interval: 1s, guard: quorum}
phases: fixed # the faults are timed to the operations
faults:
  - {at: 2500ms, transfer: n1}
  - {at: 2900ms, for: 300ms, block: {from: n1, to: [n3, n4, n5]}} # only n2 receives the operation of 3 s
  - {at: 3006ms, for: 1044ms, crash: [n1, n2]}
  - {at: 3800ms, transfer: n5}
  - {at: 3950ms, for: 100ms, isolate: n5} # the operation of 4 s stays on n5
  - {at: 4030ms, for: 870ms, crash: n5}
  - {at: 4890ms, crash: [n1, n2]} # n3 and n4 now have the entries of the leader n1 or n2
expect:
  - safety_violations == 0
  - recovery_time < 1s # counted from the end of the last fault, 5.1 s before the end
variants:
  - {name: raft, set: {algorithm: raft}}
  - {name: libraft, set: {algorithm: libraft, expect: [safety_violations > 0, recovery_time > 1s]}}
