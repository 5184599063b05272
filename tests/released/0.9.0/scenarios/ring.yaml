scenario: "Ring election: few messages, but one after the other"
about: |
  This scenario shows the strength and the weakness of the ring election by Chang and Roberts
  (CACM 22(5), 1979). Look at `messages_per_election` and `downtime`.

  The servers form a ring and pass numbers along it. If all servers start an election at once,
  this takes n H_n messages on average (H_n is the n-th harmonic number), plus the messages
  that announce the winner. Bully needs n(n-1)/2 messages and more in its worst case.

    - `three`, `nine`: the messages follow each other, so an election takes longer with more
      servers. Each message to a crashed server also costs the timeouts of its failure
      detection.
    - `cut`: the algorithm has no quorum. Each side of a partition forms its own ring and
      elects its own coordinator.
duration: 30s
settle: 10s
seed: 1

cluster:
  nodes: 9

algorithm: ring

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 100ms
  guard: none

faults:
  - {at: 10s..11s, crash: leader}

variants:
  - name: three
    set: {cluster.nodes: 3, expect: [safety_violations == 0, downtime.max < 300ms, messages_per_election < 10]}
  - name: nine
    set: {cluster.nodes: 9, expect: [safety_violations == 0, downtime.max > 400ms, messages_per_election > 20, effective_split_brain_time < 100ms]}
  - name: cut
    set:
      faults: [{at: 10s, for: 10s, partition: [[n1, n2, n3, n4], [n5, n6, n7, n8, n9]]}]
      expect: [safety_violations == 0, effective_split_brain_time > 5s, stale_writes > 50]

expect:
  - safety_violations == 0
