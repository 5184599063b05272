scenario: "Views without disks: replicas that restart ask the others"
about: |
  This scenario shows how a disk helps Viewstamped Replication (Liskov and Cowling 2012,
  section 4.3). Look at `availability`.

  In the paper, replicas store nothing. A replica that restarts asks the others for the view, and
  takes part only when a majority and its primary have answered. With `recovery: disk`, it finds
  the view on its own disk.

    - `one after the other`: each restarted replica recovers within milliseconds.
    - `a minority`: the primary and one more replica restart. They recover after the next view
      change, and no disk would make that faster.
    - `a majority`: only two replicas still know a view, but three must answer. The others wait for
      ever, and an operator must start a new group.
    - `a majority, with disks`: the primary resumes as soon as the others are back.
duration: 60s
settle: 5s
seed: 1

cluster:
  nodes: 5

algorithm: viewstamped_replication
viewstamped_replication:
  recovery: replicas

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 50ms

faults:
  - {at: 20s, for: 100ms, crash: [n3, n4, n5]}

variants:
  - name: one after the other
    set:
      faults: [{every: 2s..3s, for: 100ms, crash: random}]
      expect: [safety_violations == 0, availability > 95%, downtime.max < 1s]
  - name: a minority
    set:
      faults: [{at: 20s, for: 100ms, crash: [n1, n3]}]
      expect: [safety_violations == 0, downtime.max < 350ms]
  - name: a majority
    set: {expect: [safety_violations == 0, downtime.max > 39s]}
  - name: a majority, with disks
    set: {viewstamped_replication.recovery: disk, expect: [safety_violations == 0, downtime.max < 110ms]}

expect:
  - safety_violations == 0
  - downtime.max > 39s
