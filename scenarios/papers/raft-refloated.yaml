scenario: "Raft Refloated: what should a candidate wait for?"
about: |
  This scenario compares four waiting times of a Raft candidate after a split vote. Look at
  `downtime`.

  It repeats the experiment of Howard, Schwarzkopf, Madhavapeddy and Crowcroft (Operating
  Systems Review 49(1), 2015, section 4.3). They ask why a split vote must cost a whole
  election timeout.

    - `Original`: a candidate waits as long as a follower.
    - `Fixed`: a candidate waits 23 to 46 ms. The authors derive this range from the mean
      broadcast time and two standard deviations.
    - `Expo`: the waiting time doubles with each election that the candidate loses because of
      refused votes.
    - `Combo`: Fixed and Expo together.
    - `code …`: the set-up of the authors' program. No server crashes, all five servers become
      candidates at the start, and three of them can win.

  The latency has a normal distribution with a mean of 5 ms and a standard deviation of 3 ms.
  As in the authors' config.ml, negative values are drawn again.
duration: 40s
seed: 15

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 150ms..155ms
  heartbeat_interval: 75ms
  initial_log: distinct
  replication: false

network:
  latency: normal(5ms, 3ms)

faults:
  - {at: 0s, crash: [n1, n2, n3, n4]}      # n5 starts first, so that a leader exists
  - {at: 100ms, restart: crashed}
  - {at: 2s..3s, crash: leader}

variants:
  - {name: Original, set: {raft.candidate_backoff: false}}
  - {name: Fixed, set: {raft.candidate_timeout: 23ms..46ms}}
  - {name: Expo, set: {raft.candidate_backoff: true}}
  - {name: Combo, set: {raft.candidate_timeout: 23ms..46ms, raft.candidate_backoff: true}}
  - {name: code Original, set: {raft.initial_log: [0, 0, 1, 1, 1], faults: []}}
  - {name: code Fixed, set: {raft.initial_log: [0, 0, 1, 1, 1], faults: [], raft.candidate_timeout: 23ms..46ms}}
  - {name: code Expo, set: {raft.initial_log: [0, 0, 1, 1, 1], faults: [], raft.candidate_backoff: true}}
  - name: code Combo
    set: {raft.initial_log: [0, 0, 1, 1, 1], faults: [], raft.candidate_timeout: 23ms..46ms, raft.candidate_backoff: true}

expect:
  - safety_violations == 0
