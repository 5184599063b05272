# Every option of hirschberg_sinclair in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: hirschberg_sinclair
hirschberg_sinclair:
  message_delay: 10ms
  processing_delay: 1ms
  attempts: 2
  heartbeat_interval: 100ms
  detection_timeout: 0ms
  rank: priority
  takeover: true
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
  - {name: rank id, set: {hirschberg_sinclair.rank: id}}
  - {name: takeover false, set: {hirschberg_sinclair.takeover: false}}
  - {name: handoff true, set: {hirschberg_sinclair.handoff: true}}
  - {name: timeouts phi_accrual, set: {hirschberg_sinclair.timeouts: phi_accrual}}
