scenario: "Raft's figure 16 with a constant broadcast time of 15 ms"
about: |
  This scenario shows that the caption of figure 16 in the Raft paper does not describe the
  network behind its curves. Look at `downtime` and compare it with `papers/raft-figure-16`.

  The caption says that a network round trip and a disk write took roughly 15 ms. Here this
  time is constant: 7.5 ms in each direction. The curves differ from those of the paper. With
  a constant latency, the timers of all followers start at the same instant. Each follower
  that becomes a candidate within 7.5 ms of the first one splits the vote. The range 12-24 is
  hardly wider than that.

  In the variant `disk`, nearly all of the 15 ms are a disk write: a vote is durable after
  14.5 ms. That is longer than the shortest timeout of 12-24.
duration: 40s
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
  latency: 7500us

faults:
  - {at: 12s..13s, crash: leader}

variants:
  - name: "150-150" # n5 starts first; otherwise votes would split for ever
    set:
      raft.election_timeout: 150ms..150ms
      raft.heartbeat_interval: 75ms
      faults: [{at: 0s, crash: [n1, n2, n3, n4]}, {at: 20ms, restart: crashed}, {at: 2s..3s, crash: leader}]
  - name: "150-151" # n5 starts first here, too
    set:
      raft.election_timeout: 150ms..151ms
      raft.heartbeat_interval: 75ms
      faults: [{at: 0s, crash: [n1, n2, n3, n4]}, {at: 20ms, restart: crashed}, {at: 2s..3s, crash: leader}]
  - {name: "150-155", set: {raft.election_timeout: 150ms..155ms, raft.heartbeat_interval: 75ms}}
  - {name: "150-175", set: {raft.election_timeout: 150ms..175ms, raft.heartbeat_interval: 75ms, duration: 20s}}
  - {name: "150-200", set: {raft.election_timeout: 150ms..200ms, raft.heartbeat_interval: 75ms, duration: 20s}}
  - {name: "150-300", set: {raft.election_timeout: 150ms..300ms, raft.heartbeat_interval: 75ms, duration: 20s}}
  - {name: "100-200", set: {raft.election_timeout: 100ms..200ms, raft.heartbeat_interval: 50ms, duration: 20s}}
  - {name: "50-100", set: {raft.election_timeout: 50ms..100ms, raft.heartbeat_interval: 25ms, duration: 20s}}
  - {name: "25-50", set: {raft.election_timeout: 25ms..50ms, raft.heartbeat_interval: 12500us, duration: 20s}}
  # `check` warns of it: these timeouts are shorter than a round trip. The figure shows their cost.
  - {name: "12-24", set: {raft.election_timeout: 12ms..24ms, raft.heartbeat_interval: 6ms, duration: 20s}}
  - {name: disk, set: {raft.election_timeout: 12ms..24ms, raft.heartbeat_interval: 6ms, duration: 20s, network.latency: 250us, disk.sync: 14500us}}

expect:
  - safety_violations == 0
  - sometimes: stays_down == 1
