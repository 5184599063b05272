scenario: Bully under a partition has two coordinators
about: |
  This scenario shows the split brain of the Bully algorithm (Garcia-Molina 1982) during a
  partition. Look at `effective_split_brain_time` and `stale_writes`.

  A partition separates five servers into three and two. Each side elects its highest server,
  so two coordinators act until the partition heals. This violates no invariant of Bully: the
  algorithm assumes a network that delivers every message in bounded time.

  In the variant `majority`, a server may only coordinate while it reaches a majority. The
  smaller side then has no coordinator. But the old coordinator counts its supporters in
  rounds of 142 ms, and steps down only after a whole round without a majority. So it leads
  for up to 284 ms into the partition, in which it can make two stale writes.
duration: 30s
settle: 5s
seed: 3

cluster:
  nodes: 5

algorithm: bully

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 100ms
  guard: none

faults:
  - {at: 10s, for: 10s, partition: [[n1, n2, n3], [n4, n5]]}

variants:
  - name: textbook
    set: {bully.require_majority: false, expect: [safety_violations == 0, effective_split_brain_time > 5s, stale_writes > 50]}
  - name: majority
    set: {bully.require_majority: true, expect: [safety_violations == 0, effective_split_brain_time < 284ms, stale_writes <= 2]}

expect:
  - safety_violations == 0
