# Every option of kraft in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: kraft
kraft:
  election_timeout: 1s
  fetch_timeout: 2s
  election_backoff_max: 1s
  request_timeout: 2s
  retry_backoff: 20ms
  fetch_max_wait: 500ms
  max_idle_interval: 500ms
  early_high_watermark: true
  check_quorum: true
  stop_delay: 0s
  connections: false
  request_failures: false
  update_voter: false
  repeat_begin_epoch: true
  begin_epoch_to_all: true
  handling_time: 0s
  millisecond_clock: false
  retransmission: 200ms
  pre_vote: true
  pre_vote_after_resignation: false
  lost_election: wait
  timeouts: randomized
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
  - {name: early_high_watermark false, set: {kraft.early_high_watermark: false}}
  - {name: check_quorum false, set: {kraft.check_quorum: false}}
  - {name: connections true, set: {kraft.connections: true}}
  - {name: request_failures true, set: {kraft.request_failures: true}}
  - {name: update_voter true, set: {kraft.update_voter: true}}
  - {name: repeat_begin_epoch false, set: {kraft.repeat_begin_epoch: false}}
  - {name: begin_epoch_to_all false, set: {kraft.begin_epoch_to_all: false}}
  - {name: millisecond_clock true, set: {kraft.millisecond_clock: true}}
  - {name: pre_vote false, set: {kraft.pre_vote: false}}
  - {name: pre_vote_after_resignation true, set: {kraft.pre_vote_after_resignation: true}}
  - {name: lost_election backoff, set: {kraft.lost_election: backoff}}
  - {name: lost_election kafka_4.0, set: {kraft.lost_election: kafka_4.0}}
  - {name: timeouts fixed, set: {kraft.timeouts: fixed}}
  - {name: timeouts phi_accrual, set: {kraft.timeouts: phi_accrual}}
  - {name: load_aware true, set: {kraft.load_aware: true}}
