scenario: "Raft dissertation, chapter 9: elections over a wide-area network"
about: |
  This scenario repeats AvailSim's experiment (Ongaro's dissertation, sections 9.4 and 9.5):
  how long does a new cluster need for a stable leader? The result is the time until the start
  of the first leadership that lasts for 16 heartbeats.

  Five servers have a one-way latency of 30 to 40 ms and election timeouts of 300 to 600 ms.
  All timers start together. Processing and disk writes take no time.

    - `same-0` to `same-2`: all logs are equal. Zero, one or two random servers have crashed.
    - `different-0` to `different-2`: the five logs have five different lengths. No log is
      empty, because a server with an empty log would begin in an earlier term. AvailSim's
      servers all begin in the same term.
duration: 10s
seed: 95

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 300ms..600ms
  heartbeat_interval: 150ms
  replication: false

network:
  latency: uniform(30ms, 40ms)

variants:
  - {name: "same-0", set: {raft.initial_log: equal}}
  - {name: "same-1", set: {raft.initial_log: equal, faults: [{at: 0s, crash: random}]}}
  - {name: "same-2", set: {raft.initial_log: equal, faults: [{at: 0s, crash: random}, {at: 0s, crash: random}]}}
  - {name: "different-0", set: {raft.initial_log: [1, 2, 3, 4, 5]}}
  - {name: "different-1", set: {raft.initial_log: [1, 2, 3, 4, 5], faults: [{at: 0s, crash: random}]}}
  - {name: "different-2", set: {raft.initial_log: [1, 2, 3, 4, 5], faults: [{at: 0s, crash: random}, {at: 0s, crash: random}]}}

expect:
  - safety_violations == 0
