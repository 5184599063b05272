scenario: "KRaft: a voter returns, the leader crashes, the leader shuts down"
about: |
  This scenario shows how Kafka's controllers (KRaft, KIP-595) react to six faults. Look at
  `downtime`, `false_failovers` and `split_votes`.

  In KRaft, followers fetch from the leader. A follower starts an election after 2 s without a
  successful fetch. A leader resigns after 3 s without fetches from a majority.

    - `returning`: a voter is isolated for 10 s, again and again. It returns without any
      effect, because of pre-vote (KIP-996, Kafka 4.0).
    - `returning, without pre-vote`: the voter returns with a higher epoch and deposes a
      healthy leader each time. There are nine false failovers in 200 s.
    - `crash`: the fetch timeout is the same for all followers, and each record restarts it for
      all of them at the same moment. An idle leader writes a no-op every 500 ms. So all
      followers become candidates together, and the first vote splits in seven of nine
      elections. Then the candidates wait for the rest of their election timeouts. A failover
      takes 2.8 s.
    - `crash, Kafka 4.0`: a candidate waits for a random time instead, which is often shorter. A
      failover takes 2.2 s. But the candidates may split the vote again and again, so later
      releases no longer do this (KAFKA-18345).
    - `stop`: the leader shuts down and tells the most advanced follower to start an election
      at once. With five voters, this follower loses its pre-vote, because the others have
      just fetched from the leader. The failover takes 140 ms (KAFKA-20895).
    - `stop, resignation counts`: the voters know that the leader has resigned, as KAFKA-20895
      proposes. The failover takes 10 ms. It also takes 10 ms without pre-vote.
    - `star`: only n1 reaches all others, and the leader is n5. The leader resigns, and n1
      leads after 3 s.
    - `constrained`: the same star, but the log of n1 is old. There is no leader, as in every
      Raft.
duration: 200s
settle: 30s
seed: 1

cluster:
  nodes: 5

algorithm: kraft

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 100ms

variants:
  - name: returning
    set:
      faults: [{at: 3s, transfer: n1}, {every: 20s, for: 10s, isolate: n5}]
      kraft.pre_vote_after_resignation: true
      expect: [safety_violations == 0, false_failovers == 0, availability > 99%]
  - name: returning, without pre-vote
    set:
      faults: [{at: 3s, transfer: n1}, {every: 20s, for: 10s, isolate: n5}]
      kraft.pre_vote: false
      expect: [safety_violations == 0, false_failovers >= 7, availability < 97%]
  - name: crash
    set:
      faults: [{every: 20s, for: 10s, crash: leader}]
      expect: [safety_violations == 0, elections >= 8, split_votes >= 3, downtime.mean > 2200ms, downtime.mean < 3500ms]
  - name: crash, Kafka 4.0
    set:
      faults: [{every: 20s, for: 10s, crash: leader}]
      kraft.lost_election: kafka_4.0
      kraft.early_high_watermark: false
      expect: [safety_violations == 0, elections >= 8, split_votes >= 3, downtime.mean > 1800ms, downtime.mean < 2900ms]
  - name: stop
    set:
      faults: [{every: 20s, for: 10s, stop: leader}]
      expect: [safety_violations == 0, elections >= 8, downtime.mean > 100ms, downtime.max < 200ms]
  - name: stop, resignation counts
    set:
      faults: [{every: 20s, for: 10s, stop: leader}]
      kraft.pre_vote_after_resignation: true
      expect: [safety_violations == 0, elections >= 8, downtime.mean < 60ms]
  - name: star
    set:
      kraft.pre_vote_after_resignation: true
      faults:
        - {at: 40s, transfer: n5}
        - {at: 50s, for: 100s, block: {from: [n2, n3, n4, n5], to: [n2, n3, n4, n5]}}
      expect: [safety_violations == 0, downtime.max < 5s, availability > 95%]
  - name: constrained
    set:
      kraft.pre_vote_after_resignation: true
      faults:
        - {at: 40s, transfer: n5}
        - {at: 45s, for: 105s, block: {from: [n1, n5], to: [n1, n5]}}
        - {at: 50s, for: 100s, block: {from: [n2, n3, n4, n5], to: [n2, n3, n4, n5]}}
      expect: [safety_violations == 0, downtime.max > 90s, availability < 60%]

expect:
  - safety_violations == 0
