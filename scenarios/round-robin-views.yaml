scenario: "Round-robin views: no split votes, but crashed servers have their turn"
about: |
  This scenario shows the strength and the weakness of Viewstamped Replication (Liskov and
  Cowling 2012, section 4.2). Look at `split_votes` and `downtime`.

  The number of a view determines its primary: the servers take turns.

    - `one down`: all servers ask for the same next view, so votes do not split and timeouts
      need no randomness. The next primary leads after one timeout and three messages.
    - `two more down`: the next two primaries have crashed, too. Each of their views costs one
      more timeout, so the downtime is three timeouts. In Raft, any remaining server can
      become a candidate.
    - `star`: only n4 reaches a majority. A view change needs a majority of servers that hear
      each other, so there is no primary. Ng, Haridi and Carbone (EuroSys 2023, table 1)
      report the same.
duration: 40s
settle: 10s
seed: 1

cluster:
  nodes: 7

algorithm: viewstamped_replication
viewstamped_replication:
  commit_interval: 75ms
  view_change_timeout: 300ms

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 50ms

faults:
  - {at: 10s, crash: n1}

variants:
  - name: one down
    set: {expect: [safety_violations == 0, split_votes == 0, downtime.max < 350ms]}
  - name: two more down
    set:
      faults: [{at: 9s, crash: [n2, n3]}, {at: 10s, crash: n1}]
      expect: [safety_violations == 0, split_votes == 2, downtime.max > 800ms, downtime.max < 1s]
  - name: star
    set:
      faults: [{at: 10s, for: 20s, block: {from: [n1, n2, n3, n5, n6, n7], to: [n1, n2, n3, n5, n6, n7]}}]
      expect: [safety_violations == 0, downtime.max > 19s, stale_writes == 0]

expect:
  - safety_violations == 0
