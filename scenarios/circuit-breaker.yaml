scenario: A circuit breaker against an election storm
about: |
  This scenario shows how a circuit breaker limits an election storm, and what the breaker
  costs. Look at `elections` and `availability`.

  For 90 s, n1 can send but receives nothing, as behind a broken switch port. Without
  pre-vote, n1 starts one election after the other, and each of its higher terms deposes a
  healthy leader.

      variant          elections   availability
      storm               184          76.8 %     no breaker
      breaker               7          94.0 %     cool-down of 10 s
      cool-down 2s         21          96.3 %
      cool-down 30s         4          84.3 %
      pre-vote              0.8        99.9 %     no breaker

    - With `breaker_elections: 5`, a server starts no more elections for a cool-down after it
      has seen five elections within 5 s. The breakers of the healthy servers open, too, so
      the cluster has no leader for the first cool-down. Then a healthy server wins an
      election, and the breakers of the healthy servers close. n1 fails again, and its breaker
      opens again. One disruption per cool-down remains.
    - The breaker limits the damage, but it does not remove the cause. Pre-vote does.
    - The breaker also delays a necessary election. In `crash in the cool-down`, five
      transfers of the leadership open the breakers, and then the leader crashes. The cluster
      has no leader for 6.2 s, the rest of the cool-down, instead of 0.18 s.
    - KRaft without its pre-vote, and with equally short timeouts, has the same storm: 106
      elections and 85.8 % availability. With the breaker there are 7.3 elections and 93.5 %
      availability.

  `conclave describe circuit_breaker` tells which algorithms have a breaker, and which need
  none. All values are means over 200 seeds per variant.
duration: 120s
settle: 20s
seed: 1

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 150ms..300ms
  heartbeat_interval: 75ms
  breaker_elections: 5
  breaker_window: 5s
  breaker_cool_down: 10s

kraft:
  pre_vote: false            # with the rules before Kafka 4.0
  lost_election: kafka_4.0
  election_timeout: 150ms
  fetch_timeout: 300ms
  election_backoff_max: 200ms
  request_timeout: 300ms
  fetch_max_wait: 100ms
  retransmission: 50ms
  breaker_window: 5s
  breaker_cool_down: 10s

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 50ms

faults:
  - {at: 5s, transfer: n3}
  - {at: 10s, for: 90s, block: {from: [n2, n3, n4, n5], to: n1}}

variants:
  - name: storm
    set:
      raft.breaker_elections: 0
      expect: [safety_violations == 0, availability < 80%, elections > 150]
  - {name: breaker}
  - {name: cool-down 2s, set: {raft.breaker_cool_down: 2s}}
  - {name: cool-down 30s, set: {raft.breaker_cool_down: 30s}}
  - name: pre-vote
    set:
      raft.breaker_elections: 0
      raft.pre_vote: true
      expect: [safety_violations == 0, elections < 5, availability > 99%]
  - name: crash after a storm
    set:
      raft.breaker_elections: 0
      faults:
        - {at: 10s, every: 500ms, until: 12100ms, transfer: follower}
        - {at: 16s, for: 20s, crash: leader}
      expect: [safety_violations == 0, downtime.max < 1s]
  - name: crash in the cool-down
    set:
      faults:
        - {at: 10s, every: 500ms, until: 12100ms, transfer: follower}
        - {at: 16s, for: 20s, crash: leader}
      expect: [safety_violations == 0, failover_time.max > 5s, downtime.max < 11s]
  - name: KRaft, storm
    set:
      algorithm: kraft
      expect: [safety_violations == 0, elections > 50]
  - name: KRaft, breaker
    set:
      algorithm: kraft
      kraft.breaker_elections: 5
      expect: [safety_violations == 0, elections < 40]

expect:
  - safety_violations == 0
  - availability > 75%
  - elections < 40
