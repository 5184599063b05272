scenario: "Claim: which alarms to set for leader elections"
about: |
  Claim: Alert on more than one election an hour, an election of more than 10 s, an availability below 95 %, and any split brain.

  Source: common advice on monitoring; no primary source is known

  Verdict: Poor advice. These alerts fire for harmless events, and miss real outages. Alert on `downtime` above 10 s, and on `effective_split_brain_time`.

  Seeds: 1..4

  Metrics: elections_per_hour election_time.max downtime.max availability leader_overlaps effective_split_brain_time stale_writes

  Each variant runs for one day with one kind of fault.
    - The alert on split brain fires both for Raft's stale leader, which cannot commit, and for
      Bully's isolated leader, which writes 3600 times.
    - The alert on elections fires for a leader that restarts every ten minutes, which costs only
      about 0.2 % of the day.
    - No alert fires for a manual failover of 65 to 70 minutes, or for a Kubernetes lease with
      about 19 s of downtime, because the wait precedes the election.
    - An alert on more than 10 s of downtime fires for these two, and for no Raft variant.
duration: 24h
settle: 1m
seed: 1

cluster: {nodes: 3}
algorithm: raft
raft: {election_timeout: 1s..2s, heartbeat_interval: 100ms}
network: {latency: "uniform(1ms, 5ms)"}
workload: {interval: 1s, guard: quorum}
faults:
  - {at: 12h, for: 1m, isolate: leader}

variants:
  - name: raft, a minute's cut
    set: {expect: [safety_violations == 0, leader_overlaps >= 1, effective_split_brain_time == 0s, downtime.max < 10s]}
  - name: raft, a leader that restarts every ten minutes
    set:
      faults: [{every: 10m, for: 10s, crash: leader}]
      expect: [safety_violations == 0, elections_per_hour > 1, availability > 99.5%, downtime.max < 10s]
  - name: bully, an hour's cut
    set:
      algorithm: bully
      workload.guard: none
      faults: [{at: 12h, for: 1h, isolate: leader}]
      expect: [safety_violations == 0, leader_overlaps >= 1, effective_split_brain_time > 59m, elections_per_hour < 1]
  - name: an operator, one crash
    set:
      algorithm: manual_failover
      manual_failover.reaction_time: 65m..70m
      workload.guard: none
      faults: [{at: 12h, for: 2h, crash: leader}]
      expect: [safety_violations == 0, elections_per_hour < 1, election_time.max < 10s, availability >= 95%,
               leader_overlaps == 0, downtime.max > 65m]
  - name: lease, one crash
    set:
      algorithm: lease
      workload.guard: fencing
      faults: [{at: 12h, for: 1m, crash: leader}]
      expect: [safety_violations == 0, elections_per_hour < 1, election_time.max < 10s, availability >= 95%,
               leader_overlaps == 0, downtime.max > 10s]
