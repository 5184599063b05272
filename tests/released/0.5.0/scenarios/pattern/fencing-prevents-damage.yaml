scenario: "Claim: fencing tokens prevent the damage of a paused leader"
about: |
  Claim: Fencing tokens keep a stale leader from doing damage.

  Source: the leader-election pattern; Kleppmann 2016

  Verdict: True, if the resource checks the tokens; the protection begins with the first write of the new leader

  Seeds: 1..12

  Figures: split_brain_events stale_writes client_availability

  The leader holds a lease. It is paused for longer than the lease, in the middle of a write,
  and then wakes up.
    - Without a guard, the resource accepts about twenty stale writes per pause, not only the
      one that had begun. client-go's holder reads that another server has the lease. It still
      tries to renew its own lease until its deadline of 10 s has passed, and acts as the
      leader during this time.
    - With fencing, the resource has seen a newer token and refuses these writes. There are
      still two servers that believe that they lead (`split_brain_events`). Fencing orders the
      writes. It does not prevent two leaders.
    - A write of the old leader that arrives before the first write of the new leader is
      accepted. The order of the writes is still correct.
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
  - {name: no guard, set: {expect: [safety_violations == 0, stale_writes > 0, split_brain_events > 0]}}
  - {name: fencing, set: {workload.guard: fencing, expect: [safety_violations == 0, stale_writes == 0, split_brain_events > 0]}}
