scenario: "Partial connectivity: ballot leader election in six partly broken networks"
about: |
  This scenario shows how Omni-Paxos' ballot leader election (Ng, Haridi, Carbone, EuroSys
  2023) reacts to networks in which only some links work. Look at `downtime`,
  `false_failovers` and `leader_overlap_time`.

  A server that hears from a majority is a candidate, and the candidate with the highest
  ballot leads. So a server that reaches a majority leads within four rounds, even if it is
  the only one.

  This works in three partial partitions:
    - `quorum-loss`: n1 is the centre of a star, and the leader n5 is a leaf. n1 becomes the
      leader, n5 steps down, and 97 % of the operations are committed.
    - `constrained`: n5 is completely isolated, and the log of n1 is old. n1 leads. Raft has
      no leader in this network; see `constrained-election`.
    - `chained`: the leader and one other server lose their link. The leadership changes once.

  In `constrained` and `chained`, the old leader does not learn of the new one. It remains
  a stale leader until the network heals (almost 60 s), but no quorum accepts its writes.

  `takeover: alone` is the rule of the paper's artifact: a server that reaches a majority but not
  the leader raises its own ballot. So in the other three networks the leadership changes often:
    - `lossy`: the algorithm needs links that lose nothing, such as TCP connections. If the
      answer of the leader is lost in one round, the leader is deposed. A loss of 1 % causes
      about 13 false failovers in 90 s.
    - `straggler`: one server is 100 times slower than the others. It sometimes misses the
      leader's answers and then tries to lead. This causes 19 elections.
    - `circle`: n3, n4 and n5 each hear only one of the other two. Each deposes the server
      that it does not hear. This causes 62 elections.

  The library omnipaxos 0.2.2 has another rule: a server takes over only if all servers that it
  hears from also miss the leader. This is the default of Conclave. In the variants
  `…, omnipaxos 0.2.2` the leader stays.
duration: 90s
settle: 5s
seed: 1

cluster:
  nodes: 5

algorithm: ballot_leader_election
ballot_leader_election:
  heartbeat_delay: 500ms
  takeover: alone

network:
  latency: uniform(1ms, 3ms)

workload:
  interval: 50ms

variants:
  - name: quorum-loss
    set:
      faults: [{at: 10s, for: 60s, block: {from: [n2, n3, n4, n5], to: [n2, n3, n4, n5]}}]
      expect: [safety_violations == 0, downtime.max <= 2s, client_availability > 95%, leader_overlap_time < 1s, stale_writes == 0]
  - name: constrained
    set:
      faults:
        - {at: 9700ms, for: 60300ms, block: {from: [n1, n5], to: [n1, n5]}}
        - {at: 10s, for: 60s, block: {from: [n2, n3, n4, n5], to: [n2, n3, n4, n5]}}
      expect: [safety_violations == 0, downtime.max <= 2s, availability > 95%, leader_overlap_time > 30s,
               effective_split_brain_time == 0s, stale_writes == 0]
  - name: chained
    set:
      faults: [{at: 10s, for: 60s, block: {from: [n4, n5], to: [n4, n5]}}]
      expect: [safety_violations == 0, elections == 1, uptime == 100%, leader_overlap_time > 30s,
               effective_split_brain_time == 0s, stale_writes == 0]
  - name: lossy
    set:
      network.loss: 1%
      expect: [safety_violations == 0, false_failovers >= 5, availability > 95%]
  - name: straggler
    set:
      faults: [{at: 10s, for: 60s, slow: n5, by: 100x}]
      expect: [safety_violations == 0, false_failovers >= 5]
  - name: circle
    set:
      faults:
        - {at: 10s, for: 60s, block: {from: n3, to: n4}}
        - {at: 10s, for: 60s, block: {from: n4, to: n5}}
        - {at: 10s, for: 60s, block: {from: n5, to: n3}}
      expect: [safety_violations == 0, false_failovers >= 5]
  - name: chained, omnipaxos 0.2.2
    set:
      ballot_leader_election.takeover: agreed
      faults: [{at: 10s, for: 60s, block: {from: [n4, n5], to: [n4, n5]}}]
      expect: [safety_violations == 0, elections == 0, uptime == 100%, write_outage.total == 0s]
  - name: lossy, omnipaxos 0.2.2
    set:
      ballot_leader_election.takeover: agreed
      network.loss: 1%
      expect: [safety_violations == 0, elections == 0, uptime == 100%, write_outage.total == 0s]
