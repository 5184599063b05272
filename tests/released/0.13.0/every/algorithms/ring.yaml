# Every option of ring in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: ring
ring:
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
  - {name: rank id, set: {ring.rank: id}}
  - {name: takeover false, set: {ring.takeover: false}}
  - {name: handoff true, set: {ring.handoff: true}}
  - {name: timeouts phi_accrual, set: {ring.timeouts: phi_accrual}}
