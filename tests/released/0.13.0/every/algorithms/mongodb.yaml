# Every option of mongodb in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: mongodb
mongodb:
  election_timeout: 10s
  election_timeout_offset: 15%
  timeouts: randomized
  heartbeat_interval: 2s
  heartbeat_timeout: 10s
  close_on_timeout: false
  dry_run: true
  election_handoff: true
  step_down_period: 60s
  secondary_catchup_period: 10s
  shutdown_timeout: 15s
  catchup_timeout: -1ms
  catchup_takeover_delay: 30s
  chaining: true
  keep_sync_source: false
  update_position_timeout: 0s
  noop_interval: 10s
  arbiters: 0
  phi_threshold: 8
  window: 100
  min_standard_deviation: 10ms
  acceptable_pause: 0ms
  breaker_elections: 0
  breaker_window: 10s
  breaker_cool_down: 5s
  load_aware: false
  load_threshold: 80%
variants:
  - {name: defaults}
  - {name: timeouts fixed, set: {mongodb.timeouts: fixed}}
  - {name: timeouts phi_accrual, set: {mongodb.timeouts: phi_accrual}}
  - {name: close_on_timeout true, set: {mongodb.close_on_timeout: true}}
  - {name: dry_run false, set: {mongodb.dry_run: false}}
  - {name: election_handoff false, set: {mongodb.election_handoff: false}}
  - {name: chaining false, set: {mongodb.chaining: false}}
  - {name: keep_sync_source true, set: {mongodb.keep_sync_source: true}}
  - {name: load_aware true, set: {mongodb.load_aware: true}}
