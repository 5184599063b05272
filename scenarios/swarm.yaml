scenario: "Swarm test: each seed draws its own algorithm, cluster and faults"
about: |
  This scenario searches for bugs. A run fails if it violates an invariant, unless a broken
  assumption excuses that.

      conclave sweep swarm --seeds 1..1000000     one night
      conclave run swarm --seed 77                repeat one run

  Each seed draws the algorithm and its options, the cluster, the network, the clocks, the
  disks and the workload. Each seed also draws some kinds of faults, and a rate for each of
  them. So one run has many crashes and no loss, and another run has the opposite (swarm
  testing: Groce and others, ISSTA 2012). Most faults last half to twice as long as the
  algorithm waits for its leader.

  At the end of a run, either all faults heal, or only those of a majority that the seed
  draws. The other faults stay for ever. Faults that always heal would hide an algorithm that
  cannot tolerate a permanent fault.

  A violation of liveness fails a run, too, but only if the simulator has seen that its
  conditions hold.
duration: 20s
settle: 60s
cluster:
  nodes: 5
algorithm: raft

# Short timeouts: 20 s then contain many elections, and 60 s without new faults are enough for each
# algorithm to elect a leader.
raft: {election_timeout: 150ms..300ms, heartbeat_interval: 50ms}
hashicorp_raft: {heartbeat_timeout: 150ms, election_timeout: 150ms, leader_lease_timeout: 75ms, commit_timeout: 20ms,
                 retransmission: 50ms}
lease: {lease_duration: 4s, renew_deadline: 3s, retry_period: 500ms, request_timeout: 900ms,
        store_election_timeout: 300ms..600ms, store_heartbeat_interval: 100ms}
mongodb: {election_timeout: 300ms, election_timeout_offset: 100%, heartbeat_interval: 60ms,
          heartbeat_timeout: 300ms, step_down_period: 1s, secondary_catchup_period: 300ms,
          shutdown_timeout: 450ms}
kraft: {election_timeout: 150ms, fetch_timeout: 300ms, election_backoff_max: 200ms, request_timeout: 300ms,
        fetch_max_wait: 100ms, retransmission: 50ms}
fast_leader_election: {tick_time: 100ms, max_notification_interval: 1600ms, retransmission: 50ms}
zookeeper_recipe: {session_timeout: 2s, tick_time: 500ms, store_election_timeout: 300ms..600ms}
kafka_controller: {session_timeout: 2s, tick_time: 500ms, metadata_interval: 500ms,
                   store_election_timeout: 300ms..600ms}
invitation: {answer_timeout: 100ms, merge_delay: 120ms}
vrrp: {version: 3, advert_int: 200ms}
hierarchical: {global_election_timeout: 300ms..600ms, global_heartbeat_interval: 100ms}
manual_failover: {check_interval: 1s, reaction_time: 2s..5s}
patroni: {ttl: 2s, loop_wait: 500ms, retry_timeout: 600ms}
redis_sentinel: {down_after: 1500ms, failover_timeout: 1s, election_timeout: 1s, info_period: 1s,
                 publish_period: 500ms, tilt_period: 3s}

network: {latency: "uniform(1ms, 10ms)", loss: 1%}
workload: {interval: 50ms, guard: fencing}

# All kinds of faults, except for the changes of members, which are in `swarm-members`. The seed draws
# `wipe` below, because a lost disk voids all invariants that depend on stored data.
chaos:
  faults: 60
  subset: true
  for: timeouts
  kinds: [crash, restart, stop, pause, partition, isolate, block, hold, loss, duplicate, latency, slow, clock_jump,
          clock_drift, transfer, forget_leader, load, disk_stall, rolling_restart, kill, unhealthy, campaign, busy,
          hang]

# The number after a value is its weight: a value with 4 is drawn four times as often as one with 1.
draw:
  algorithm: {raft: 4, lease: 2, bully: 1, ballot_leader_election: 1, viewstamped_replication: 1, ring: 1,
              health_check: 1, manual_failover: 1, mongodb: 1, kraft: 1, fast_leader_election: 1,
              zookeeper_recipe: 1, kafka_controller: 1, invitation: 1, hierarchical: 1, hashicorp_raft: 1,
              redis_sentinel: 1, vrrp: 1, patroni: 1}
  heal: [all, core]
  cluster.nodes: {2: 1, 3: 2, 4: 1, 5: 2, 6: 1, 7: 1, 9: 1}

  # Under these conditions no algorithm can guarantee a leader within a fixed time. They are faults, so they
  # end before the final time without new faults. Most message loss is here, too, because some algorithms
  # guarantee nothing while the network loses messages.
  faults:
    - []
    - []
    - []
    - [{at: 0s, loss: 1%}]
    - [{at: 0s, loss: 2%}]
    - [{at: 0s, loss: 10%}]
    - [{at: 0s, latency: "pareto(1ms, 1.5)"}]
    - [{every: 2s..10s, wipe: random}]
  network.loss: {0%: 8, 1%: 1, "burst(0.5%, 30%, 80%, 0%)": 1}
  network.latency: [1ms, 10ms, "uniform(1ms, 10ms)", "exponential(2ms)", "lognormal(3ms, 0.4)"]
  network.duplicate: {0%: 2, 5%: 1}
  network.order: {any: 2, fifo: 1}
  clock.drift: [0ppm, 100ppm, 500ppm, 5000ppm]
  clock.offset: [0s, 0s..2s]
  disk.sync: [0s, 1ms, "exponential(3ms)", "uniform(1ms, 40ms)"]
  disk.lie: {0%: 5, 20%: 1}
  workload.interval: [20ms, 100ms, 1s]
  workload.guard: [none, fencing, quorum]
  workload.duration: [0s, "exponential(20ms)"]
  chaos.faults: [40, 60, 100]

  # With some settings an algorithm does not guarantee that a leader exists at the end. They are drawn less
  # often.
  raft.election_timeout: {150ms..300ms: 6, 100ms..400ms: 4, 200ms..400ms: 2, 250ms..250ms: 1}
  raft.timeouts: {randomized: 10, phi_accrual: 6, fixed: 1, dynatune: 1}
  raft.breaker_elections: {0: 3, 4: 1}
  raft.breaker_cool_down: [1s, 2s]
  raft.priority_timeouts: {false: 2, true: 1}
  raft.load_aware: {false: 2, true: 1}
  raft.candidate_backoff: {false: 19, true: 1}
  raft.pre_vote: [false, thesis, etcd, kafka]
  raft.check_quorum: [false, true]
  raft.follower_lease: [auto, true]
  raft.leader_lease: {false: 2, true: 1}
  raft.stop_transfers: [false, true]
  raft.quorum: {majority: 2, weighted: 1}
  raft.replication: {true: 2, false: 1}
  raft.initial_log: [equal, distinct]

  hashicorp_raft.pre_vote: [true, false]
  hashicorp_raft.stop_transfers: [false, true]

  bully.rules: {textbooks: 2, paper: 1}
  bully.message_delay: {10ms: 1, 50ms: 3, 100ms: 6}
  bully.detection: [heartbeat, probe]
  bully.takeover: [true, false]
  bully.require_majority: [false, true]
  bully.handoff: [false, true]
  bully.timeouts: {fixed: 9, phi_accrual: 1}
  bully.breaker_elections: {0: 2, 4: 1}
  bully.breaker_cool_down: [1s]

  ring.message_delay: {10ms: 1, 50ms: 3, 70ms: 6}
  ring.takeover: [true, false]
  ring.attempts: [1, 2, 3]
  ring.handoff: [false, true]
  ring.timeouts: {fixed: 9, phi_accrual: 1}
  ring.breaker_elections: {0: 2, 3: 1}
  ring.breaker_cool_down: [1s]

  invitation.require_majority: [false, true]
  invitation.handoff: [false, true]
  invitation.timeouts: {fixed: 2, phi_accrual: 1}
  invitation.breaker_elections: {0: 2, 4: 1}
  invitation.breaker_cool_down: [1s]

  health_check.check_interval: {200ms: 1, 1s: 4}
  health_check.failback: [false, true]

  vrrp.preempt: [true, false]

  ballot_leader_election.heartbeat_delay: {50ms: 1, 500ms: 2, 1s: 6}
  ballot_leader_election.takeover: {agreed: 2, alone: 1}
  ballot_leader_election.quorum: {majority: 8, weighted: 1, all: 1}
  ballot_leader_election.breaker_elections: {0: 2, 4: 1}
  ballot_leader_election.breaker_cool_down: [1s]

  viewstamped_replication.view_change_timeout: {200ms: 1, 300ms: 2}
  viewstamped_replication.recovery: {disk: 2, replicas: 1}
  viewstamped_replication.quorum: {majority: 8, weighted: 1, all: 1}
  viewstamped_replication.timeouts: [fixed, phi_accrual]
  viewstamped_replication.breaker_elections: {0: 2, 4: 1}
  viewstamped_replication.breaker_cool_down: [1s]
  viewstamped_replication.leader_lease: [false, true]
  viewstamped_replication.load_aware: [false, true]
  viewstamped_replication.pre_vote: [false, true]

  mongodb.dry_run: {true: 2, false: 1}
  mongodb.timeouts: {randomized: 6, fixed: 1, phi_accrual: 2}
  mongodb.breaker_elections: {0: 2, 4: 1}
  mongodb.breaker_cool_down: [1s]

  kraft.pre_vote: {true: 2, false: 1}
  kraft.pre_vote_after_resignation: [false, true]
  kraft.lost_election: {wait: 4, backoff: 1}
  kraft.max_idle_interval: {500ms: 4, 0s: 1}
  kraft.early_high_watermark: {true: 4, false: 1}
  kraft.timeouts: {randomized: 6, fixed: 1, phi_accrual: 2}
  kraft.breaker_elections: {0: 2, 4: 1}
  kraft.breaker_cool_down: [1s]

  fast_leader_election.initial_zxid: [equal, distinct]
  fast_leader_election.timeouts: {fixed: 2, phi_accrual: 1}

  lease.store: [single, replicated]
  lease.release_on_cancel: [false, true]
  lease.identity: [process, node]
  lease.drift_bound: {200ppm: 1, 10000ppm: 2}
  lease.expiry: {observed: 4, wall_clock: 1}
  lease.load_aware: {false: 2, true: 1}

  zookeeper_recipe.store: [single, replicated]
  zookeeper_recipe.watch: [predecessor, herd]
  zookeeper_recipe.on_disconnect: [stop, act]
  zookeeper_recipe.load_aware: {false: 2, true: 1}
  kafka_controller.store: [single, replicated]
  kafka_controller.on_disconnect: [stop, act]
  kafka_controller.load_aware: {false: 2, true: 1}

  patroni.compare_leader_key: [false, true]
  patroni.failsafe_mode: [false, true]
  patroni.synchronous_mode: {false: 3, true: 1}
  patroni.synchronous_mode_strict: [false, true]

  redis_sentinel.down_after: {500ms: 1, 1500ms: 4}
  redis_sentinel.sentinels: [3, 5]
  redis_sentinel.quorum: [1, 2, 3]
  redis_sentinel.min_replicas_to_write: {0: 3, 1: 1}

  hierarchical.quorum: {nodes: 9, regions: 1}
  hierarchical.regional_election: {first: 50, majority: 1, raft: 1, bully: 1, viewstamped_replication: 1,
                                   ballot_leader_election: 1, ring: 1, invitation: 1, mongodb: 1, kraft: 1,
                                   fast_leader_election: 1, health_check: 1}
  hierarchical.region_size: [0, 2, 3]
  hierarchical.timeouts: {randomized: 3, phi_accrual: 1}
  hierarchical.breaker_elections: {0: 2, 4: 1}
  hierarchical.breaker_cool_down: [1s]
  hierarchical.priority_timeouts: [false, true]
  hierarchical.load_aware: [false, true]
