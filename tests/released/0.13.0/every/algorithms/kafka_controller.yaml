# Every option of kafka_controller in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: kafka_controller
kafka_controller:
  session_timeout: 18s
  tick_time: 2s
  on_disconnect: act
  client_expiry: false
  retransmission: 200ms
  store: single
  store_nodes: 0
  store_election_timeout: 1000ms..1999ms
  store_heartbeat_interval: 100ms
  metadata_interval: 2s
  load_aware: false
  load_threshold: 80%
variants:
  - {name: defaults}
  - {name: on_disconnect stop, set: {kafka_controller.on_disconnect: stop}}
  - {name: client_expiry true, set: {kafka_controller.client_expiry: true}}
  - {name: store replicated, set: {kafka_controller.store: replicated}}
  - {name: load_aware true, set: {kafka_controller.load_aware: true}}
