scenario: "ZooKeeper's fast leader election: 200 ms to elect, 10 s to detect a crash"
about: |
  This scenario shows that ZooKeeper's election itself is fast, but that the detection of a
  crash is slow. Look at `election_time` and `downtime`.

  Each server sends its vote to all others, until a quorum votes for the most advanced server.
  That server waits 200 ms for a better vote. It leads as soon as a quorum has accepted its
  epoch and its history.

    - `start`: five servers start together. The most advanced server leads after 200 ms and a
      few latencies. It is always the same server.
    - `crash`: the host of the leader crashes and closes no connection. The followers wait for
      syncLimit, which is 10 s with ZooKeeper's sample settings.
    - `crash, quick ticks`: with ticks of 0.5 s instead of 2 s, there is a new leader after
      2.7 s.
    - `kill`: only the process of the leader dies, as after SIGKILL. Its machine closes the
      connections, so there is a new leader after 220 ms. A real ZooKeeper needs 250 to 300 ms.
    - `stop`: the process of the leader ends and closes its connections. There is a new leader
      after 220 ms.
    - `star`: only n1 reaches all others. All servers vote for the best server of which n1 has
      told them. That server cannot reach a quorum itself, so there is no leader until the
      network heals.
    - `constrained`: the same star, but the history of n1 is old. There is no leader, either.
    - `chained`: the leader and one follower lose their link. The leader keeps its quorum. The
      follower looks for a leader, learns which server leads, and disrupts nothing.

  Ng, Haridi and Carbone (EuroSys 2023, table 1) report for Zab that it has no leader in
  `star`, `constrained` and `chained`. For `chained`, this model comes to a different result.

  The election needs many messages. Each time that all servers change their
  votes, they send n(n-1) notifications. If the servers learn of better candidates one after
  the other, they change their votes up to n-1 times. With equal latencies this makes
  n(n-1)(n+1)/2 notifications: 60 for five servers, 360 for nine.
duration: 200s
settle: 30s
seed: 1

cluster:
  nodes: 5

algorithm: fast_leader_election

network:
  latency: uniform(1ms, 3ms)

workload:
  interval: 50ms

variants:
  - name: start
    set: {expect: [safety_violations == 0, elections == 0, election_time.max < 250ms]}
  - name: crash
    set:
      faults: [{at: 50s, for: 60s, crash: leader}]
      expect: [safety_violations == 0, downtime.max > 9s, downtime.max < 12s, election_time.max < 250ms]
  - name: crash, quick ticks
    set:
      faults: [{at: 50s, for: 60s, crash: leader}]
      fast_leader_election.tick_time: 500ms
      expect: [safety_violations == 0, downtime.max < 4s]
  - name: kill
    set:
      network.transport: tcp
      faults: [{at: 50s, for: 60s, kill: leader}]
      expect: [safety_violations == 0, downtime.max > 200ms, downtime.max < 400ms]
  - name: stop
    set:
      faults: [{at: 50s, for: 60s, stop: leader}]
      expect: [safety_violations == 0, downtime.max < 300ms]
  - name: star
    set:
      faults: [{at: 50s, for: 100s, block: {from: [n2, n3, n4, n5], to: [n2, n3, n4, n5]}}]
      expect: [safety_violations == 0, availability < 60%, downtime.max > 90s, stale_writes == 0]
  - name: constrained
    set:
      faults:
        - {at: 45s, for: 105s, block: {from: [n1, n5], to: [n1, n5]}}
        - {at: 50s, for: 100s, block: {from: [n2, n3, n4, n5], to: [n2, n3, n4, n5]}}
      expect: [safety_violations == 0, availability < 60%, downtime.max > 90s, stale_writes == 0]
  - name: chained
    set:
      faults: [{at: 50s, for: 100s, block: {from: [n4, n5], to: [n4, n5]}}]
      expect: [safety_violations == 0, availability > 99%, elections == 0]

expect:
  - safety_violations == 0
