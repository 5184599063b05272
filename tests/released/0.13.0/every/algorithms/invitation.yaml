# Every option of invitation in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: invitation
invitation:
  check_interval: 100ms
  watch_interval: 100ms
  answer_timeout: 50ms
  attempts: 2
  merge_delay: 60ms
  require_majority: false
  handoff: false
  timeouts: fixed
  phi_threshold: 8
  window: 100
  min_standard_deviation: 10ms
  acceptable_pause: 0ms
  breaker_elections: 0
  breaker_window: 10s
  breaker_cool_down: 5s
variants:
  - {name: defaults}
  - {name: require_majority true, set: {invitation.require_majority: true}}
  - {name: handoff true, set: {invitation.handoff: true}}
  - {name: timeouts phi_accrual, set: {invitation.timeouts: phi_accrual}}
