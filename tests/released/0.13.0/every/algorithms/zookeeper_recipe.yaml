# Every option of zookeeper_recipe in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: zookeeper_recipe
zookeeper_recipe:
  session_timeout: 6s
  tick_time: 2s
  on_disconnect: stop
  client_expiry: true
  retransmission: 200ms
  store: single
  store_nodes: 0
  store_election_timeout: 1000ms..1999ms
  store_heartbeat_interval: 100ms
  watch: predecessor
  load_aware: false
  load_threshold: 80%
variants:
  - {name: defaults}
  - {name: on_disconnect act, set: {zookeeper_recipe.on_disconnect: act}}
  - {name: client_expiry false, set: {zookeeper_recipe.client_expiry: false}}
  - {name: store replicated, set: {zookeeper_recipe.store: replicated}}
  - {name: watch herd, set: {zookeeper_recipe.watch: herd}}
  - {name: load_aware true, set: {zookeeper_recipe.load_aware: true}}
