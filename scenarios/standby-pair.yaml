scenario: "Primary and standby: two servers without a quorum"
about: |
  This scenario compares three ways to run two servers: health checks, an operator, and Raft.
  Look at `client_availability` and `stale_writes`. Do not use `availability` here: it asks
  for a majority of the two servers.

    - `crash`: after three missed checks, the standby takes over in 3 to 4 s. An operator needs
      6 to 20 minutes. Raft needs both servers, so it stops for the 20 minutes of the crash.
    - `cut`: a standby cannot distinguish a crash from a partition. It becomes a second
      primary, and 1197 writes of the old primary are stale. An operator who reacts before the
      partition heals does the same. Raft has no split brain, because nobody can
      commit.
    - `hiccups`: the primary pauses for 5 s, every five minutes. Health checks cause a
      failover each time, and the old primary writes once more when it resumes: without fencing,
      that is split brain. The operator's monitoring does not notice the pauses.
    - `a fifth lost`: the network loses 20 % of all messages, so three missed checks in a row
      happen at random. Health checks promote the standby 130 times per hour, although the
      primary is healthy. An operator checks again before the failover, and promotes wrongly
      only once in seven hours.
duration: 60m
settle: 10m
seed: 1

cluster:
  nodes: 2

algorithm: health_check

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 1s
  guard: none

faults:
  - {at: 600s..601s, for: 20m, crash: leader}

variants:
  - name: crash
    set: {expect: [safety_violations == 0, downtime.max < 4.1s, client_availability > 99%]}
  - name: crash, an operator
    set: {algorithm: manual_failover, expect: [safety_violations == 0, downtime.max > 5m, stale_writes == 0]}
  - name: crash, raft
    set: {algorithm: raft, workload.guard: quorum, expect: [safety_violations == 0, downtime.max > 19m, client_availability < 80%]}
  - name: cut
    set:
      faults: [{at: 600s..601s, for: 20m, isolate: leader}]
      expect: [safety_violations == 0, effective_split_brain_time > 19m, stale_writes > 1000]
  - name: cut, an operator
    set:
      algorithm: manual_failover
      faults: [{at: 600s..601s, for: 20m, isolate: leader}]
      expect: [safety_violations == 0, effective_split_brain_time < 15m, {sometimes: stale_writes > 100}]
  - name: cut, raft
    set:
      algorithm: raft
      workload.guard: quorum
      faults: [{at: 600s..601s, for: 20m, isolate: leader}]
      expect: [safety_violations == 0, effective_split_brain_time == 0s, stale_writes == 0, client_availability < 80%]
  - name: hiccups
    set:
      faults: [{at: 300s..301s, every: 5m, for: 5s, pause: leader}]
      expect: [safety_violations == 0, elections >= 10, downtime.max < 4.1s, split_brain >= 10]
  - name: hiccups, an operator
    set:
      algorithm: manual_failover
      faults: [{at: 300s..301s, every: 5m, for: 5s, pause: leader}]
      expect: [safety_violations == 0, elections == 0, stale_writes == 0]
  - name: a fifth lost
    set:
      network.loss: 20%
      faults: []
      expect: [safety_violations == 0, spurious_elections > 80, split_brain > 20]
  - name: a fifth lost, an operator
    set:
      algorithm: manual_failover
      network.loss: 20%
      faults: []
      expect: [safety_violations == 0, spurious_elections <= 2]

expect:
  - safety_violations == 0
