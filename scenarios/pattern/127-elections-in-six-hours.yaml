scenario: "Claim: micro-partitions cost a MongoDB cluster 127 elections in six hours"
about: |
  Claim: Short partitions caused 127 elections in six hours in a MongoDB cluster, each with about 30 s of downtime.

  Source: an anecdote (interruptions of 10 to 15 s, timeout of 10 s); no primary source is known

  Verdict: Possible. All 127 partitions must isolate the primary; partitions of random members cause a third as many elections. Each costs 10 s, not 30 s.

  Seeds: 1..12

  Metrics: elections spurious_elections downtime.mean downtime.max availability

  A member is isolated for 10 to 15 s every 170 s. The election timeout is 10 to 11.5 s.
    - Isolating a secondary causes no election, because the dry run keeps its term from rising.
      Without the dry run, most elections depose a healthy primary.
    - An isolation of 5 s causes no election. Neither does a broken link between the primary and
      one secondary, which then syncs through the other one.
    - A timeout of 30 s prevents the elections, but lengthens the downtime.
    - The election itself takes milliseconds. If the first one fails, the downtime doubles.
duration: 6h
settle: 1m
seed: 127

cluster: {nodes: 3}
algorithm: mongodb
network: {latency: "uniform(1ms, 5ms)"}
workload: {interval: 1s, guard: quorum}
faults:
  - {every: 165s..175s, for: 10s..15s, isolate: random}

variants:
  - name: any member, 10-15 s
    set: {expect: [safety_violations == 0, elections >= 25, elections <= 60, spurious_elections == 0]}
  - name: the primary, 10-15 s
    set:
      faults: [{every: 165s..175s, for: 10s..15s, isolate: leader}]
      expect: [safety_violations == 0, elections >= 120, elections <= 127, downtime.p90 < 12s, downtime.max < 30s]
  - name: any member, without dry run
    set: {mongodb.dry_run: false, expect: [safety_violations == 0, elections >= 90, spurious_elections > 50]}
  - name: the primary, 5 s
    set:
      faults: [{every: 165s..175s, for: 5s, isolate: leader}]
      expect: [safety_violations == 0, elections == 0]
  - name: the primary not heard by one other, 10-15 s
    set:
      faults: [{every: 165s..175s, for: 10s..15s, block: {from: leader, to: follower}}]
      expect: [safety_violations == 0, elections == 0]
  - name: the primary, 10-15 s, election timeout 30 s
    set:
      mongodb.election_timeout: 30s
      faults: [{every: 165s..175s, for: 10s..15s, isolate: leader}]
      expect: [safety_violations == 0, elections == 0, availability < 93.5%]
