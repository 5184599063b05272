# Every option of hierarchical in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: hierarchical
hierarchical:
  regional_election_timeout: 150ms..300ms
  regional_heartbeat_interval: 50ms
  global_election_timeout: 500ms..1s
  global_heartbeat_interval: 150ms
  gather_timeout: 30ms
  regional_election: first
  quorum: nodes
  region_size: 0
  timeouts: randomized
  phi_threshold: 8
  window: 100
  min_standard_deviation: 10ms
  acceptable_pause: 0ms
  breaker_elections: 0
  breaker_window: 10s
  breaker_cool_down: 5s
  priority_timeouts: false
  load_aware: false
  load_threshold: 80%
variants:
  - {name: defaults}
  - {name: regional_election majority, set: {hierarchical.regional_election: majority}}
  - {name: quorum regions, set: {hierarchical.quorum: regions}}
  - {name: timeouts phi_accrual, set: {hierarchical.timeouts: phi_accrual}}
  - {name: priority_timeouts true, set: {hierarchical.priority_timeouts: true}}
  - {name: load_aware true, set: {hierarchical.load_aware: true}}
