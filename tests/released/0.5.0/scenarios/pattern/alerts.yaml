scenario: "Claim: which alarms to set for leader elections"
about: |
  Claim: Raise an alarm for more than one election an hour, an election of more than 10 s, less than 95 % of availability, any split brain.

  Source: the leader-election pattern, monitoring; this is a recommendation, so there is no source to compare it with

  Verdict: The alarms fire for harmless events and miss harmful ones; set them for `downtime` (more than 10 s without a leader) and for `effective_split_brain_time` (two leaders were obeyed)

  Seeds: 1..4

  Figures: elections_per_hour election_time.max downtime.max availability split_brain_events effective_split_brain_time stale_writes

  Each variant runs for one day with one kind of fault.
    - Split brain: the alarm fires when Raft's leader is isolated for a minute. That leader
      cannot commit anything. The alarm also fires when Bully's leader is isolated for an
      hour. That leader writes 3600 times. Only `effective_split_brain_time` distinguishes the
      two.
    - Elections per hour: the alarm fires for a leader that restarts every ten minutes. These
      restarts cost about 0.2 % of the day.
    - An operator who needs 65 to 70 minutes for a failover causes no alarm: there is one
      election, it is decided at once, and a leader exists for 95.3 % of the day.
    - A Kubernetes lease causes no alarm, either, although the cluster has no leader for up to
      19 s. The alarm measures the election, and the long wait comes before the election.
    - An alarm for more than 10 s without a leader fires for the operator and for the lease,
      and for none of the Raft variants.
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
    set: {expect: [safety_violations == 0, split_brain_events >= 1, effective_split_brain_time == 0s, downtime.max < 10s]}
  - name: raft, a leader that restarts every ten minutes
    set:
      faults: [{every: 10m, for: 10s, crash: leader}]
      expect: [safety_violations == 0, elections_per_hour > 1, availability > 99.5%, downtime.max < 10s]
  - name: bully, an hour's cut
    set:
      algorithm: bully
      workload.guard: none
      faults: [{at: 12h, for: 1h, isolate: leader}]
      expect: [safety_violations == 0, split_brain_events >= 1, effective_split_brain_time > 59m, elections_per_hour < 1]
  - name: an operator, one crash
    set:
      algorithm: manual_failover
      manual_failover.reaction_time: 65m..70m
      workload.guard: none
      faults: [{at: 12h, for: 2h, crash: leader}]
      expect: [safety_violations == 0, elections_per_hour < 1, election_time.max < 10s, availability >= 95%,
               split_brain_events == 0, downtime.max > 65m]
  - name: lease, one crash
    set:
      algorithm: lease
      workload.guard: fencing
      faults: [{at: 12h, for: 1m, crash: leader}]
      expect: [safety_violations == 0, elections_per_hour < 1, election_time.max < 10s, availability >= 95%,
               split_brain_events == 0, downtime.max > 10s]
