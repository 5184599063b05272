# Every option of viewstamped_replication in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: viewstamped_replication
viewstamped_replication:
  commit_interval: 75ms
  view_change_timeout: 300ms
  recovery: disk
  timeouts: fixed
  quorum: majority
  phi_threshold: 8
  window: 100
  min_standard_deviation: 10ms
  acceptable_pause: 0ms
  breaker_elections: 0
  breaker_window: 10s
  breaker_cool_down: 5s
  leader_lease: false
  clock_drift_bound: 1000ppm
  load_aware: false
  load_threshold: 80%
  pre_vote: false
variants:
  - {name: defaults}
  - {name: recovery replicas, set: {viewstamped_replication.recovery: replicas}}
  - {name: timeouts phi_accrual, set: {viewstamped_replication.timeouts: phi_accrual}}
  - {name: quorum all, set: {viewstamped_replication.quorum: all}}
  - {name: quorum weighted, set: {viewstamped_replication.quorum: weighted}}
  - {name: leader_lease true, set: {viewstamped_replication.leader_lease: true}}
  - {name: load_aware true, set: {viewstamped_replication.load_aware: true}}
  - {name: pre_vote true, set: {viewstamped_replication.pre_vote: true}}
