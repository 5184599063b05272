scenario: "Raft's figure 16, for the page in results/papers"
about: |
  This scenario repeats figure 16 of the Raft paper (Ongaro and Ousterhout 2014, section 9.3;
  dissertation, section 9.4) for the page in results/papers. Look at `agreement_time`, the
  time until the other servers have heard the new leader.

  Five servers have logs of different lengths, so two of the four remaining servers cannot
  win. All timers restart with the same heartbeat. The leader crashes at a random instant
  within its heartbeat interval, which is half the shortest election timeout.

  The network is that of the scenario `raft-figure-16`: a one-way latency of 1 to 5 ms, and no
  disk. The runs are shorter, because the page needs hundreds of thousands of them.
duration: 12s
seed: 16

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 150ms..300ms
  heartbeat_interval: 75ms
  initial_log: distinct
  replication: false

network:
  latency: uniform(1ms, 5ms)

faults:
  - {at: 2s..3s, crash: leader}

variants:
  - name: "150-150" # n5 starts first; otherwise votes would split for ever
    set:
      raft.election_timeout: 150ms..150ms
      raft.heartbeat_interval: 75ms
      duration: 62s
      faults: [{at: 0s, crash: [n1, n2, n3, n4]}, {at: 20ms, restart: crashed}, {at: 2s..3s, crash: leader}]
  - name: "150-151"
    set:
      # n5 starts first here, too, so the range does not matter; `check` warns of it.
      raft.election_timeout: 150ms..151ms
      raft.heartbeat_interval: 75ms
      duration: 40s
      faults: [{at: 0s, crash: [n1, n2, n3, n4]}, {at: 20ms, restart: crashed}, {at: 2s..3s, crash: leader}]
  - {name: "150-155", set: {raft.election_timeout: 150ms..155ms, raft.heartbeat_interval: 75ms}}
  - {name: "150-175", set: {raft.election_timeout: 150ms..175ms, raft.heartbeat_interval: 75ms, duration: 6s}}
  - {name: "150-200", set: {raft.election_timeout: 150ms..200ms, raft.heartbeat_interval: 75ms, duration: 5s}}
  - {name: "150-300", set: {raft.election_timeout: 150ms..300ms, raft.heartbeat_interval: 75ms, duration: 5s}}
  - {name: "100-200", set: {raft.election_timeout: 100ms..200ms, raft.heartbeat_interval: 50ms, duration: 5s}}
  - {name: "50-100", set: {raft.election_timeout: 50ms..100ms, raft.heartbeat_interval: 25ms, duration: 4s}}
  - {name: "25-50", set: {raft.election_timeout: 25ms..50ms, raft.heartbeat_interval: 12500us, duration: 4s}}
  - {name: "12-24", set: {raft.election_timeout: 12ms..24ms, raft.heartbeat_interval: 6ms, duration: 4s}}

expect:
  - safety_violations == 0
  - sometimes: downtime.max > 10s
