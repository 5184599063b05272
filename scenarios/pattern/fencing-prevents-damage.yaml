scenario: "Claim: fencing tokens prevent the damage of a paused leader"
about: |
  Claim: Fencing tokens keep a stale leader from doing damage.

  Source: common advice; Kleppmann 2016

  Verdict: True. The resource must check the tokens, and the protection begins with the new leader's first write.

  Seeds: 1..12

  Metrics: leader_overlaps stale_writes client_availability

  The holder of a lease is paused in the middle of a write, for longer than the lease.
    - Without a guard, the resource accepts about twenty stale writes per pause. client-go's
      holder sees that it has lost the lease, but acts as leader until its renew deadline of 10 s
      has passed.
    - Fencing rejects these writes, but the stale leader remains (`leader_overlaps`).
    - A stale write before the new leader's first one is accepted, and keeps the order correct.
duration: 1h
settle: 1m
seed: 1

cluster: {nodes: 3}
algorithm: lease
network: {latency: "uniform(1ms, 5ms)"}
workload: {interval: 500ms, guard: none, duration: "uniform(100ms, 400ms)"}
faults:
  - {every: 100s..140s, for: 40s, pause: leader}

variants:
  - {name: no guard, set: {expect: [safety_violations == 0, stale_writes > 0, leader_overlaps > 0]}}
  - {name: fencing, set: {workload.guard: fencing, expect: [safety_violations == 0, stale_writes == 0, leader_overlaps > 0]}}
