scenario: A lease holder with a slow or a fast clock
about: |
  This scenario shows how a slow clock, its default, causes two lease holders; the variant
  `fast holder` is safe. Look at `leader_overlap_time` and `stale_writes`.

  Two clocks measure a lease. The holder stops 12 s after its last renewal, by its own clock
  (renew deadline 10 s and retry period 2 s). The rival may take the lease 15 s after it last
  saw a renewal, by its own clock. Two holders are impossible as long as one clock is less
  than 15/12 times as fast as the other.

    - `slow holder`: the holder's clock is 40 % too slow. The holder still acts when the rival
      already leads. Both act for seconds, and the resource accepts the writes of both.
    - `slow holder with fencing`: the resource refuses the writes of the old holder.
    - `fast holder`: the holder's clock is 40 % too fast. The holder only stops too early,
      which is safe.

  Gray and Cheriton (1989) describe this danger: a slow clock of the holder, or a fast clock
  of the server that grants the lease. client-go documents that it tolerates clocks with
  different times, but not clocks with arbitrarily different rates.
duration: 2m
settle: 1m
seed: 8

cluster:
  nodes: 2

algorithm: lease

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 250ms
  guard: none

faults:
  - {at: 30s, clock_drift: leader, to: -400000ppm}
  - {at: 60s, for: 40s, block: {from: leader, to: s1}}

variants:
  - {name: slow holder, set: {workload.guard: none}}
  - {name: slow holder with fencing, set: {workload.guard: fencing}}
  - {name: fast holder, set: {faults.0.to: 400000ppm}}

expect:
  - safety_violations == 0
  - sometimes: leader_overlaps >= 1
  - sometimes: stale_writes > 0
  - sometimes: leader_overlaps == 0
