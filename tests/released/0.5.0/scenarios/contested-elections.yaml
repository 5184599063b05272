scenario: Contested elections, slow disks, quick restarts
about: |
  This scenario tests how an algorithm counts and stores votes. Look at `safety_violations`.

  Messages take so long that several nodes are candidates at once, and some messages arrive
  twice. Nodes crash while their disks are busy, and return within the same term.

  The times fit an election timeout of 150 ms to 300 ms. Sweep many seeds with your own
  algorithm, and let `why` explain a seed that fails.
duration: 10s

cluster:
  nodes: 5

algorithm: raft

network:
  latency: exponential(60ms)
  duplicate: 10%

disk:
  sync: exponential(40ms)

faults:
  - {every: 100ms..300ms, for: 1ms..10ms, crash: random}
  - {every: 300ms..600ms, for: 1ms..10ms, crash: leader}

expect:
  - safety_violations == 0
