scenario: "Adaptive timeouts shorten the failover of MongoDB, KRaft and ZooKeeper"
about: |
  This scenario compares the usual timeouts of three systems with phi accrual. Phi accrual
  learns from the heartbeats how long a silence is normal. Look at `downtime` and
  `false_failovers`.

  The leader crashes at 60 s. From 120 s to 180 s the network loses 5 % of all messages.

  With phi accrual, the next leader comes much sooner:
    - MongoDB: downtime is 2.9 s instead of 10.3 s. By default, members wait 10 to 11.5 s for
      the primary. Its heartbeats come every 2 s, so phi accrual suspects the primary after
      little more than 2 s.
    - ZooKeeper: downtime is 1.4 s instead of 10.1 s. By default, followers wait for
      syncLimit, which is five ticks of 2 s. The leader's pings come every second.
    - KRaft: downtime is 1.9 s instead of 2.8 s. By default, followers wait 2 s, and then often
      split the vote. The leader writes a no-op every 0.5 s, but only if no client writes. So phi
      accrual learns more without clients (`--set workload.interval=0s`): 0.9 s instead of 2.5 s.

  The drawback is that one lost heartbeat can look like a crash:
    - MongoDB's secondaries cause 0.1 false failovers per run.
      `acceptable_pause: 2s` tolerates one missing heartbeat. With this option there are no
      false failovers, but downtime is 4.9 s.
    - KRaft has no false failovers here. With `acceptable_pause: 700ms`, downtime is 2.6 s.
    - ZooKeeper has no false failovers. Its follower looks for a leader, learns that the old
      one still leads, and follows it again.

  All values are means over 100 seeds per variant.
duration: 240s
settle: 30s
seed: 1

cluster:
  nodes: 5

algorithm: raft

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 100ms

faults:
  - {at: 60s, for: 20s, crash: leader}
  - {at: 120s, for: 60s, loss: 5%}

variants:
  - {name: mongodb, set: {algorithm: mongodb}}
  - {name: "mongodb, phi accrual", set: {algorithm: mongodb, mongodb.timeouts: phi_accrual}}
  - {name: "mongodb, phi and a pause of 2s", set: {algorithm: mongodb, mongodb.timeouts: phi_accrual, mongodb.acceptable_pause: 2s}}
  - {name: kraft, set: {algorithm: kraft}}
  - {name: "kraft, phi accrual", set: {algorithm: kraft, kraft.timeouts: phi_accrual}}
  - {name: "kraft, phi and a pause of 700ms", set: {algorithm: kraft, kraft.timeouts: phi_accrual, kraft.acceptable_pause: 700ms}}
  - {name: fast_leader_election, set: {algorithm: fast_leader_election}}
  - {name: "fast_leader_election, phi accrual", set: {algorithm: fast_leader_election, fast_leader_election.timeouts: phi_accrual}}
  - {name: "fast_leader_election, phi and a pause of 1s", set: {algorithm: fast_leader_election, fast_leader_election.timeouts: phi_accrual, fast_leader_election.acceptable_pause: 1s}}
expect:
  - safety_violations == 0
  - availability > 85%
  - false_failovers <= 3
  - sometimes: downtime.mean > 9s
  - sometimes: downtime.mean < 2s
