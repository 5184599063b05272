# Every option of libraft in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: libraft
libraft:
  election_timeout: 1s
  heartbeat_timeout: 100ms
  pre_vote: false
  snapshot_threshold: 1024
  snapshot_trailing: 128
  install_snapshot_timeout: 30s
  stop_transfers: false
  tick: 0ns
  tick_offset: 0ns..0ns
variants:
  - {name: defaults}
  - {name: pre_vote true, set: {libraft.pre_vote: true}}
  - {name: stop_transfers true, set: {libraft.stop_transfers: true}}
