# Every option of lock in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: lock
lock:
  ttl: 15s
  renew_interval: 0s
  renew_deadline: 0s
  retry_interval: 0s
  lock_delay: 0s
  watch: true
  stored_as: session
  steps_down: at_deadline
  renewal_checks_owner: true
  release_checks_owner: true
  store: single
  store_nodes: 0
  store_election_timeout: 1000ms..1999ms
  store_heartbeat_interval: 100ms
  answer_deadline: 0s
  queue: false
  changes_server: when_unanswered
  holder_watches: false
  watch_timeout: 10s..40s
  failover_restarts_delay: true
variants:
  - {name: defaults}
  - {name: watch false, set: {lock.watch: false}}
  - {name: stored_as key, set: {lock.stored_as: key}}
  - {name: stored_as volatile_key, set: {lock.stored_as: volatile_key}}
  - {name: stored_as connection, set: {lock.stored_as: connection}}
  - {name: steps_down at_first_error, set: {lock.steps_down: at_first_error}}
  - {name: steps_down when_refused, set: {lock.steps_down: when_refused}}
  - {name: steps_down never, set: {lock.steps_down: never}}
  - {name: renewal_checks_owner false, set: {lock.renewal_checks_owner: false}}
  - {name: release_checks_owner false, set: {lock.release_checks_owner: false}}
  - {name: store replicated, set: {lock.store: replicated}}
  - {name: queue true, set: {lock.queue: true}}
  - {name: changes_server when_disconnected, set: {lock.changes_server: when_disconnected}}
  - {name: changes_server never, set: {lock.changes_server: never}}
  - {name: holder_watches true, set: {lock.holder_watches: true}}
  - {name: failover_restarts_delay false, set: {lock.failover_restarts_delay: false}}
