scenario: A Kafka controller wakes up after another controller was elected
about: |
  This scenario shows what a paused or isolated controller can still write, and how fencing
  stops these writes. Look at `stale_writes` and `leader_overlap_time`.

  The controller's process pauses for 25 s, for example for a garbage collection. Its
  ZooKeeper session ends after 18 s. ZooKeeper deletes /controller, another broker becomes the
  controller, and the epoch increases. Then the old controller wakes up in the middle of its
  work. Only ZooKeeper can tell it that it was replaced. Its client needs 1 to 2 s to connect
  again, and for so long there are two controllers.

    - `no guard`: the resource accepts about 15 stale writes.
    - `fencing`: the resource has seen the newer epoch and refuses the writes.
    - `brokers`: the brokers refuse the writes, as in Kafka (STALE_CONTROLLER_EPOCH). The old
      controller only logs that.

  An isolated controller is worse. By default, a Kafka broker stops only when ZooKeeper tells
  it that its session has expired (`on_disconnect: act`). For about 12 s there are two
  controllers.

    - `cut off, no guard`: about 120 writes of the old controller succeed.
    - `cut off, fencing`: up to two writes succeed, before the resource receives the first
      write of the new controller. Fencing orders the writes. It does not prevent two
      controllers.
    - `cut off, stops`: the controller stops as soon as it loses ZooKeeper. No stale write
      succeeds.
duration: 90s
settle: 40s
seed: 3

cluster:
  nodes: 5

algorithm: kafka_controller

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 100ms
  duration: uniform(20ms, 90ms)
  guard: fencing

faults:
  - {at: 20s..26s, for: 25s, pause: leader}

variants:
  - name: no guard
    set: {workload.guard: none, expect: [safety_violations == 0, leader_overlap_time < 2100ms, stale_writes > 0]}
  - name: fencing
    set: {workload.guard: fencing, expect: [safety_violations == 0, leader_overlap_time < 2100ms, stale_writes == 0]}
  - name: brokers
    # `check` warns of it. Here the brokers check each write, and most of them know the newest epoch.
    set: {workload.guard: quorum, expect: [safety_violations == 0, leader_overlap_time < 2100ms, stale_writes == 0]}
  - name: cut off, no guard
    set:
      workload.guard: none
      faults: [{at: 20s..26s, for: 25s, isolate: leader}]
      expect: [safety_violations == 0, effective_split_brain_time > 5s, stale_writes > 50]
  - name: cut off, fencing
    set:
      workload.guard: fencing
      faults: [{at: 20s..26s, for: 25s, isolate: leader}]
      expect: [safety_violations == 0, leader_overlap_time > 5s, effective_split_brain_time < 300ms, stale_writes <= 3]
  - name: cut off, stops
    set:
      workload.guard: none
      kafka_controller.on_disconnect: stop
      faults: [{at: 20s..26s, for: 25s, isolate: leader}]
      expect: [safety_violations == 0, leader_overlaps == 0, stale_writes == 0]

expect:
  - safety_violations == 0
