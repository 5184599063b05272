# Every option of redis_sentinel in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: redis_sentinel
redis_sentinel:
  sentinels: 3
  quorum: 2
  down_after: 30s
  failover_timeout: 3m
  parallel_syncs: 1
  min_replicas_to_write: 0
  min_replicas_max_lag: 10s
  election_timeout: 10s
  info_period: 10s
  publish_period: 2s
  tilt_period: 30s
  clients_use_wait: false
variants:
  - {name: defaults}
  - {name: clients_use_wait true, set: {redis_sentinel.clients_use_wait: true}}
