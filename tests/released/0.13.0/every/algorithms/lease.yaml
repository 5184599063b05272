# Every option of lease in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: lease
lease:
  lease_duration: 15s
  renew_deadline: 10s
  retry_period: 2s
  jitter_factor: 1.2x
  request_timeout: 0s
  release_on_cancel: false
  on_loss: retry
  identity: process
  drift_bound: 200ppm
  store: single
  store_nodes: 0
  store_election_timeout: 1000ms..1999ms
  store_heartbeat_interval: 100ms
  round_robin: false
  redial: false
  enforce_deadline: true
  validate: false
  whole_seconds: true
  load_aware: false
  load_threshold: 80%
variants:
  - {name: defaults}
  - {name: release_on_cancel true, set: {lease.release_on_cancel: true}}
  - {name: on_loss exit, set: {lease.on_loss: exit}}
  - {name: identity node, set: {lease.identity: node}}
  - {name: store replicated, set: {lease.store: replicated}}
  - {name: round_robin true, set: {lease.round_robin: true}}
  - {name: redial true, set: {lease.redial: true}}
  - {name: enforce_deadline false, set: {lease.enforce_deadline: false}}
  - {name: validate true, set: {lease.validate: true}}
  - {name: whole_seconds false, set: {lease.whole_seconds: false}}
  - {name: load_aware true, set: {lease.load_aware: true}}
