# Every option of fast_leader_election in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: fast_leader_election
fast_leader_election:
  tick_time: 2s
  init_limit: 10
  sync_limit: 5
  finalize_wait: 200ms
  min_notification_interval: 200ms
  max_notification_interval: 60s
  leader_connect_delay: 100ms
  retransmission: 200ms
  exit_delay: 0s
  initial_zxid: equal
  timeouts: fixed
  phi_threshold: 8
  window: 100
  min_standard_deviation: 10ms
  acceptable_pause: 0ms
  sync_time: 0s
  election_connect_timeout: 0s
variants:
  - {name: defaults}
  - {name: initial_zxid distinct, set: {fast_leader_election.initial_zxid: distinct}}
  - {name: timeouts phi_accrual, set: {fast_leader_election.timeouts: phi_accrual}}
