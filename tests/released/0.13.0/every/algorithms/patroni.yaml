# Every option of patroni in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: patroni
patroni:
  ttl: 30s
  loop_wait: 10s
  retry_timeout: 10s
  maximum_lag_on_failover: 1024
  failsafe_mode: false
  compare_leader_key: true
  nofailover: false
  failover_priority: true
  ignore_former_leader: true
  synchronous_mode: false
  synchronous_mode_strict: false
  check_data_directory: true
  store: single
  store_nodes: 0
  store_election_timeout: 1000ms..1999ms
  store_heartbeat_interval: 100ms
variants:
  - {name: defaults}
  - {name: failsafe_mode true, set: {patroni.failsafe_mode: true}}
  - {name: compare_leader_key false, set: {patroni.compare_leader_key: false}}
  - {name: nofailover true, set: {patroni.nofailover: true}}
  - {name: failover_priority false, set: {patroni.failover_priority: false}}
  - {name: ignore_former_leader false, set: {patroni.ignore_former_leader: false}}
  - {name: synchronous_mode true, set: {patroni.synchronous_mode: true}}
  - {name: synchronous_mode_strict true, set: {patroni.synchronous_mode_strict: true}}
  - {name: check_data_directory false, set: {patroni.check_data_directory: false}}
  - {name: store replicated, set: {patroni.store: replicated}}
