scenario: "Claim: a majority and terms invalidate stale leaders"
about: |
  Claim: A majority of N/2+1 prevents split brain, and terms invalidate stale leaders.

  Source: common advice; Ongaro and Ousterhout 2014, section 5

  Verdict: True for Raft. Its stale leader cannot commit. A quorum that only elects the leader, as in Bully, leaves a short split brain.

  Seeds: 1..12

  Metrics: leader_overlap_time effective_split_brain_time stale_writes

  The leader is repeatedly isolated for 20 s.
    - Raft has a stale leader (`leader_overlap_time`) until that leader learns of the newer term, or
      until check-quorum makes it step down.
    - Bully has split brain during the whole isolation.
    - With a quorum, Bully has split brain for a fraction of a second per isolation, because the
      others can elect a leader before the old one steps down. No guard checks the writes here.
    - Bully has terms too, so `workload.guard: fencing` rejects the old leader's writes once the
      new leader has written. With `bully.quorum_lease: always`, the members wait until the old
      leader has stepped down, and there is no split brain.
duration: 30m
settle: 1m
seed: 1

cluster: {nodes: 5}
algorithm: raft
network: {latency: "uniform(1ms, 5ms)"}
workload: {interval: 200ms, guard: quorum}
faults:
  - {every: 60s..80s, for: 20s, isolate: leader}

variants:
  - name: raft
    set: {expect: [safety_violations == 0, leader_overlap_time > 7m, effective_split_brain_time == 0s, stale_writes == 0]}
  - name: raft with check-quorum
    set: {raft.check_quorum: true, expect: [safety_violations == 0, leader_overlap_time < 4s, effective_split_brain_time == 0s, stale_writes == 0]}
  - name: bully
    set: {algorithm: bully, workload.guard: none, expect: [safety_violations == 0, effective_split_brain_time > 7m, stale_writes > 2000]}
  - name: bully that requires a majority
    set: {algorithm: bully, bully.require_majority: true, workload.guard: none, expect: [safety_violations == 0, effective_split_brain_time > 0s, effective_split_brain_time < 4s, stale_writes < 25]}
