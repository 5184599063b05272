scenario: Fixed and randomized election timeouts
about: |
  This scenario shows why Raft randomizes its election timeouts. Look at `split_votes` and
  `availability`.

    - `fixed`: all servers have the same election timeout. After a crash of the leader, all
      followers become candidates at the same instant, and each votes for itself. All of them
      try again at the same instant. The Raft paper reports more than 10 s without a leader
      (section 9.3).
    - `randomized`: each server draws its election timeout from 150 to 300 ms. One round of
      voting nearly always elects a leader.
duration: 20s
seed: 1

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 150ms..300ms
  heartbeat_interval: 75ms
  timeouts: fixed

network:
  latency: 5ms

variants:
  - {name: fixed, set: {raft.timeouts: fixed}}
  - {name: randomized, set: {raft.timeouts: randomized}}

expect:
  - safety_violations == 0
  - sometimes: split_votes > 50
  - sometimes: availability < 1%
  - sometimes: availability > 95%
