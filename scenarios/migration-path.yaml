scenario: "From manual failover to Raft: what each step improves"
about: |
  This scenario compares four ways to replace a failed leader: an operator, health checks,
  Bully and Raft. Look at `downtime` and `effective_split_brain_time`.

  The leader crashes at 30 minutes and is isolated at 2 hours.

    - `manual`: the operator needs minutes. The operator cannot distinguish a crash from an
      isolation, and may cause split brain.
    - `health checks`: the failover takes seconds. The isolation causes split brain.
    - `bully`: the failover takes a fraction of a second. The isolation causes split
      brain, too.
    - `raft`: the failover takes one election timeout. The isolated node remains a stale
      leader, but it cannot commit anything (`effective_split_brain_time == 0s`).

  The variants are typical steps on the way from manual failover to consensus.
duration: 4h
settle: 1h
seed: 1

cluster:
  nodes: 5

algorithm: raft

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 1s
  guard: none

faults:
  - {at: 1800s..1801s, for: 1h, crash: leader}
  - {at: 7200s..7201s, for: 1h, isolate: leader}

variants:
  - name: manual
    set: {algorithm: manual_failover, expect: [safety_violations == 0, downtime.max > 5m, effective_split_brain_time > 20m]}
  - name: health checks
    set: {algorithm: health_check, expect: [safety_violations == 0, downtime.max > 1s, downtime.max < 10s, effective_split_brain_time > 50m]}
  - name: bully
    set: {algorithm: bully, expect: [safety_violations == 0, downtime.max < 1s, effective_split_brain_time > 50m]}
  - name: raft
    set: {algorithm: raft, workload.guard: quorum, expect: [safety_violations == 0, downtime.max < 2s, leader_overlap_time > 50m,
          effective_split_brain_time == 0s, stale_writes == 0]}

expect:
  - safety_violations == 0
