scenario: A production library crashes when it answers a leader that it no longer follows
about: |
  This scenario shows a bug in dqlite's C Raft library 0.15 that crashes a server. Look at
  `recovery_time`. The variant `raft` has a leader again soon; `libraft` never has one:

      conclave run scenarios/real/answer-to-nobody.yaml --variant libraft --seed 1

    1. The leader n1 crashes while n2 still writes the last entry to a slow disk. The write
       takes three seconds.
    2. n2 becomes a candidate. Then it hears a higher term from n3 and follows nobody.
    3. The write ends. The library sends its answer to the current leader, which is server 0
       at the address NULL. In production this is an invalid memory access. Here the trace
       shows `Failed`.
    4. Two of three servers are now down, so there is no leader.

  This is issue 339 of canonical/raft. Pull request 367 fixed it in January 2023.
duration: 15s
settle: 0s
phases: fixed # the slow disk must meet the write of 5 s
seed: 1
cluster:
  nodes: 3
  # n2 becomes a candidate only once, after several elections of n3.
  overrides: {n2: {raft.election_timeout: 1s..2s, libraft.election_timeout: 1s}}
algorithm: raft
raft: {election_timeout: 200ms..400ms, heartbeat_interval: 50ms}
libraft: {election_timeout: 200ms, heartbeat_timeout: 50ms}
network: {latency: 100us}
disk: {sync: 30ms}
workload: {interval: 100ms, guard: quorum}
faults:
  - {at: 3500ms, transfer: n1}
  - {at: 4990ms, for: 60ms, slow: n2, by: 100x} # n2 writes the operation of 5 s until 8 s
  - {at: 5050ms, crash: n1}
expect:
  - safety_violations == 0
  - recovery_time < 5s # counted from the crash, 9.95 s before the end
variants:
  - {name: raft, set: {algorithm: raft}}
  - {name: libraft, set: {algorithm: libraft, expect: [safety_violations == 0, recovery_time > 5s]}}
