scenario: A busy leader hands over its leadership
about: |
  This scenario compares a leader that hands over when it is busy with a leader that does not.
  Look at `false_failovers` and `client_availability`.

  n1 leads, and its load rises to 95 %. Two seconds later, everything that n1 sends and writes
  takes 100 times as long, for 20 s. The same happens later to n2 and n3 together.

      variant                   false failovers      operations done
      blind                            4.1               98.3 %
      load-aware                       0.23              99.7 %
      pre-vote                         1.0               99.2 %
      load-aware and pre-vote          0                 99.7 %

    - `blind`: the late heartbeats of the slow leader cause an election. If a slow follower
      wins, the next election follows soon. One run had 16 false failovers.
    - `load-aware`: followers report their load to the leader with each heartbeat. A busy
      leader hands over to the least busy follower. Busy followers wait up to twice as long
      before they start an election. This costs one more message per heartbeat: 445 messages
      per second instead of 299. If all servers are busy, the leader does not hand over.
    - `pre-vote`: pre-vote prevents most elections, but the slow leader stays, and operations
      suffer.

  All values are means over 200 seeds per variant. One expectation of `blind` asks that some
  run has more than ten false failovers. This happens with about one seed in twenty, so use
  `--seeds 1..100`. With a few seeds this expectation may fail.
duration: 60s
settle: 10s
seed: 1

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 150ms..300ms
  heartbeat_interval: 75ms

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 50ms

faults:
  - {at: 3s, transfer: n1}
  - {at: 10s, load: n1, to: 95%}
  - {at: 12s, for: 20s, slow: n1, by: 100x}
  - {at: 33s, load: n1, to: 10%}
  - {at: 36s, load: n2, to: 95%}
  - {at: 36s, load: n3, to: 90%}
  - {at: 38s, for: 15s, slow: [n2, n3], by: 100x}

variants:
  - name: blind
    set:
      expect: [safety_violations == 0, {sometimes: false_failovers > 10}]
  - {name: load-aware, set: {raft.load_aware: true}}
  - name: pre-vote
    set:
      raft.pre_vote: true
      expect: [safety_violations == 0, false_failovers <= 3]
  - name: load-aware and pre-vote
    set:
      raft.load_aware: true
      raft.pre_vote: true
      expect: [safety_violations == 0, false_failovers == 0]

expect:
  - safety_violations == 0
  - client_availability > 97%
  - sometimes: false_failovers == 0
