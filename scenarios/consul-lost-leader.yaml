scenario: "Consul, Nomad and Vault notice a lost leader late"
about: |
  This scenario isolates the leader 50 times and compares hashicorp/raft, the Raft library of
  Consul, Nomad and Vault, with the Raft of the paper. Look at `failover_time` (from the loss of
  the leader to the next leader).

  In the paper, each heartbeat restarts a follower's timer. In hashicorp/raft, the timer runs on.
  When it fires, the follower checks whether it has heard nothing for heartbeat_timeout. If that
  time is not quite over, the follower waits for a whole timeout more. Until then, it also refuses
  its vote to all others. So the slowest server of the majority decides: a timeout of 1 s to 2 s
  means a failover of up to 3 s. The old leader steps down after leader_lease_timeout, so there
  are never two leaders.

    - `nomad`: the library's defaults. Nomad has raft_multiplier: 1.
    - `consul`: raft_multiplier: 5, the default of Consul and Vault. Consul's manual recommends 1
      for production.
    - `paper`: Raft with the same timeouts, where heartbeats restart the timer.
duration: 51m
settle: 30s
seed: 1

cluster:
  nodes: 3

algorithm: hashicorp_raft
raft: {election_timeout: 1s..2s, heartbeat_interval: 150ms, pre_vote: true, check_quorum: true}

network:
  latency: uniform(1ms, 3ms)

workload:
  interval: 100ms

faults:
  - {every: 55s..65s, for: 30s, isolate: leader}

variants:
  - name: nomad
    set: {expect: [safety_violations == 0, leader_overlap_time == 0s, failover_time.mean > 1.7s, failover_time.max < 4s]}
  - name: consul
    set:
      hashicorp_raft: {heartbeat_timeout: 5s, election_timeout: 5s, leader_lease_timeout: 2500ms}
      expect: [safety_violations == 0, leader_overlap_time == 0s, failover_time.mean > 8s, failover_time.max < 20s]
  - name: paper
    set: {algorithm: raft, expect: [safety_violations == 0, failover_time.mean < 1.5s]}

expect:
  - safety_violations == 0
