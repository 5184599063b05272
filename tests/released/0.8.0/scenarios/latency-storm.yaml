scenario: For a minute, a round trip takes longer than Raft's election timeout
about: |
  Five Raft nodes have an election timeout of 150 to 160 ms. For one minute, a message takes 100 to
  250 ms. Votes then arrive after the candidate has timed out, so one round fails after another:
  an election storm. Besides, n3 is isolated every 30 s, and deposes the leader when it rejoins.
  Look at `storms` and at `downtime`:

      conclave run latency-storm --db storm.db
      conclave plot storm.db --kind storm -o storm.svg

  `conclave why latency-storm` finds the cause, and tries settings that fix it.
duration: 5m
seed: 1

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 150ms..160ms
  heartbeat_interval: 50ms

network:
  latency: 5ms..10ms

faults:
  - {at: 1m, for: 1m, latency: 100ms..250ms}
  - {every: 30s, for: 2s, isolate: n3}

expect:
  - safety_violations == 0
