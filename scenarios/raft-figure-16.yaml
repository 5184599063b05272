scenario: "Raft's figure 16: how long until a crashed leader is replaced"
about: |
  This scenario repeats the experiment of figure 16 in the Raft paper: how long does a cluster
  have no leader after a crash? Look at `downtime`. Sweep a few thousand seeds and plot it:

      conclave sweep raft-figure-16 --seeds 1..1000 --db figure.db
      conclave plot figure.db --kind downtime -o figure.svg

  The name of a variant is its range of election timeouts in milliseconds. More randomness
  prevents split votes (150-150 to 150-300). Shorter timeouts detect the crash sooner (12-24
  to 150-300).

  Five servers have logs of different lengths, so two of the four remaining servers cannot
  win. The leader crashes at a random instant within its heartbeat interval. The interval is
  half the shortest election timeout.

  The medians in the paper are 287 ms (150-155), 171 ms (150-300) and 30 ms (12-24).

  Differs from the paper: its broadcast time of about 15 ms includes a disk write. Here a
  one-way latency of 1 to 5 ms without a disk gives the same curves. This latency was fitted
  to the curves, not measured.

  Source: Ongaro and Ousterhout 2014, section 9.3.
duration: 20s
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
  - {at: 8s..9s, crash: leader}

variants:
  # Without a range, votes split again and again; `check` warns of it.
  - {name: "150-150", set: {raft.election_timeout: 150ms..150ms, raft.heartbeat_interval: 75ms}}
  # A range of 1 ms is hardly better; `check` warns of it.
  - {name: "150-151", set: {raft.election_timeout: 150ms..151ms, raft.heartbeat_interval: 75ms}}
  - {name: "150-155", set: {raft.election_timeout: 150ms..155ms, raft.heartbeat_interval: 75ms}}
  - {name: "150-175", set: {raft.election_timeout: 150ms..175ms, raft.heartbeat_interval: 75ms}}
  - {name: "150-200", set: {raft.election_timeout: 150ms..200ms, raft.heartbeat_interval: 75ms}}
  - {name: "150-300", set: {raft.election_timeout: 150ms..300ms, raft.heartbeat_interval: 75ms}}
  - {name: "12-24", set: {raft.election_timeout: 12ms..24ms, raft.heartbeat_interval: 6ms}}
  - {name: "25-50", set: {raft.election_timeout: 25ms..50ms, raft.heartbeat_interval: 12500us}}
  - {name: "50-100", set: {raft.election_timeout: 50ms..100ms, raft.heartbeat_interval: 25ms}}
  - {name: "100-200", set: {raft.election_timeout: 100ms..200ms, raft.heartbeat_interval: 50ms}}

expect:
  - safety_violations == 0
  - sometimes: availability < 50%
