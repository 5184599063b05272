# Every option of raft in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: raft
raft:
  rules: paper
  election_timeout: 150ms..300ms
  heartbeat_interval: 75ms
  tick_interval: 0ns
  wait_for_disk: auto
  initial_tick_advance: auto
  timeouts: randomized
  candidate_timeout: 0ns..0ns
  candidate_backoff: false
  pre_vote: false
  check_quorum: false
  follower_lease: auto
  leader_lease: false
  clock_drift_bound: 1000ppm
  stop_transfers: false
  successor: longest_log
  stream_timeout: 0s
  quorum: majority
  replication: true
  initial_log: equal
  phi_threshold: 8
  window: 100
  min_standard_deviation: 10ms
  acceptable_pause: 0ms
  dynatune_safety_factor: 2
  dynatune_arrival: 99.9%
  priority_timeouts: false
  load_aware: false
  load_threshold: 80%
  breaker_elections: 0
  breaker_window: 10s
  breaker_cool_down: 5s
  strict_reconfig_check: true
  add_needs_all: false
  max_learners: 1
variants:
  - {name: defaults}
  - {name: rules etcd, set: {raft.rules: etcd}}
  - {name: wait_for_disk true, set: {raft.wait_for_disk: true}}
  - {name: wait_for_disk false, set: {raft.wait_for_disk: false}}
  - {name: initial_tick_advance false, set: {raft.initial_tick_advance: false}}
  - {name: timeouts fixed, set: {raft.timeouts: fixed}}
  - {name: timeouts phi_accrual, set: {raft.timeouts: phi_accrual}}
  - {name: timeouts dynatune, set: {raft.timeouts: dynatune}}
  - {name: candidate_backoff true, set: {raft.candidate_backoff: true}}
  - {name: pre_vote true, set: {raft.pre_vote: true}}
  - {name: pre_vote thesis, set: {raft.pre_vote: thesis}}
  - {name: pre_vote etcd, set: {raft.pre_vote: etcd}}
  - {name: pre_vote kafka, set: {raft.pre_vote: kafka}}
  - {name: check_quorum true, set: {raft.check_quorum: true}}
  - {name: follower_lease true, set: {raft.follower_lease: true}}
  - {name: follower_lease false, set: {raft.follower_lease: false}}
  - {name: leader_lease true, set: {raft.leader_lease: true}}
  - {name: stop_transfers true, set: {raft.stop_transfers: true}}
  - {name: successor longest_connected, set: {raft.successor: longest_connected}}
  - {name: quorum all, set: {raft.quorum: all}}
  - {name: quorum weighted, set: {raft.quorum: weighted}}
  - {name: replication false, set: {raft.replication: false}}
  - {name: initial_log distinct, set: {raft.initial_log: distinct}}
  - {name: priority_timeouts true, set: {raft.priority_timeouts: true}}
  - {name: load_aware true, set: {raft.load_aware: true}}
  - {name: strict_reconfig_check false, set: {raft.strict_reconfig_check: false}}
  - {name: add_needs_all true, set: {raft.add_needs_all: true}}
