scenario: "Invitation: groups separate in a partition and merge afterwards"
about: |
  This scenario compares the Invitation algorithm with Bully. Both are by Garcia-Molina
  (1982). Look at `leader_overlap_time`, `downtime` and `spurious_elections`.

  Invitation assumes no limit on message delays. Servers form groups, and the members of a
  group agree on its coordinator. Coordinators look for each other and invite the others to
  merge.

    - `groups`: a partition separates five servers into three and two. Each side has a
      coordinator, so there is a split brain for 10.5 s. 0.2 s after the partition heals,
      there is one group again.
    - `majority`: a coordinator leads only while its group has a majority, as in IceStorm. The
      split brain lasts 0.24 s, until the old coordinator notices its lost quorum. But outages
      are longer: 0.15 s on average instead of 0.05 s.
    - `bully`: the split brain lasts 10.0 s. Bully needs 50 messages per second instead of
      127, because Invitation's coordinators look for other groups all the time.
    - `slow network`: the latency sometimes exceeds 10 ms, which Bully is told is its limit.
      Invitation deposes 0.4 healthy leaders in a run, and none on the fast network.
    - `slow network, bully`: Bully deposes 89 on the same network.
    - `no delay`: all coordinators invite each other at the same time, and none of them
      accepts. The groups never merge: availability is 48 %, and there are 940 elections. The
      default `merge_delay` prevents this. A coordinator waits longer if others have a better
      claim to lead.

  After the loss of a coordinator, each member of its group first forms a group of its own.
  For 0.2 s there are three to five leaders. All values are means over 100 seeds.
duration: 40s
settle: 10s
seed: 1

cluster:
  nodes: 5

algorithm: invitation

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 50ms
  guard: fencing

faults:
  - {at: 10s, for: 10s, partition: [[n1, n2, n3], [n4, n5]]}
  - {at: 30s, for: 5s, crash: n5}

variants:
  - {name: groups}
  - {name: majority, set: {invitation.require_majority: true}}
  - {name: no delay, set: {invitation.merge_delay: 0ms}}
  - {name: bully, set: {algorithm: bully}}
  - {name: slow network, set: {network.latency: "exponential(12ms)"}}
  # `check` warns of it: messages are slower than Bully assumes. This variant tests exactly that.
  - {name: "slow network, bully", set: {algorithm: bully, bully.message_delay: 10ms, network.latency: "exponential(12ms)"}}

expect:
  - safety_violations == 0
  - sometimes: leader_overlap_time > 10s
  - sometimes: leader_overlap_time < 400ms
  - sometimes: spurious_elections > 50
  - sometimes: availability < 49%
