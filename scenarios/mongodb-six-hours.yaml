scenario: "127 elections in six hours, with MongoDB's own algorithm"
about: |
  This scenario tests the report of a MongoDB cluster that had 127 elections in six hours
  because of short partitions. No primary source for this report is known. Look at
  `elections` and `spurious_elections`.

  About every 170 s, one of three members is isolated. MongoDB's defaults apply: heartbeats
  every 2 s, election timeouts of 10 to 11.5 s, and a dry run before each election.

    - `random member`: partitions of 10 to 15 s cause 43 elections (36 to 52). Only those of
      the primary cause an election, and none deposes a healthy primary.
    - `always the primary`: every partition isolates the primary. There are 126 to 127 elections,
      one for each partition.
    - `no dry run`: there are 111 elections. 70 of them depose a healthy primary, because a
      member returns with a higher term.
    - `outages of 5 s`: there is no election.

  A primary that reaches a majority exists for 98 % of the time, and for 94 % in `always the
  primary`. A partition stops the clients' writes for 13 s on average, and for at most 22 s,
  because a new primary first waits for the isolated member. All values are means over 20
  seeds.
duration: 6h
settle: 1m
seed: 127

cluster:
  nodes: 3

algorithm: mongodb

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 1s

faults:
  - {every: 165s..175s, for: 10s..15s, isolate: random}

variants:
  - {name: random member}
  - name: always the primary
    set:
      faults: [{every: 165s..175s, for: 10s..15s, isolate: leader}]
      expect: [safety_violations == 0, elections >= 120, elections <= 130]
  - name: no dry run
    set:
      mongodb.dry_run: false
      expect: [safety_violations == 0, spurious_elections > 20]
  - name: outages of 5 s
    set:
      faults: [{every: 165s..175s, for: 5s, isolate: random}]
      expect: [safety_violations == 0, elections == 0]

expect:
  - safety_violations == 0
  - spurious_elections == 0
  - elections >= 20
  - elections <= 60
