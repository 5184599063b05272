# Every option of bully in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: bully
bully:
  rules: textbooks
  message_delay: 10ms
  processing_delay: 1ms
  detection: heartbeat
  heartbeat_interval: 100ms
  detection_timeout: 0ms
  rank: priority
  takeover: true
  require_majority: false
  quorum_lease: true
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
  - {name: rules paper, set: {bully.rules: paper}}
  - {name: detection probe, set: {bully.detection: probe}}
  - {name: rank id, set: {bully.rank: id}}
  - {name: takeover false, set: {bully.takeover: false}}
  - {name: require_majority true, set: {bully.require_majority: true}}
  - {name: quorum_lease always, set: {bully.quorum_lease: always}}
  - {name: quorum_lease false, set: {bully.quorum_lease: false}}
  - {name: handoff true, set: {bully.handoff: true}}
  - {name: timeouts phi_accrual, set: {bully.timeouts: phi_accrual}}
