# Every option of etcd_raft in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: etcd_raft
etcd_raft:
  tick_interval: 100ms
  tick_offset: 0ns..0ns
  election_ticks: 10
  heartbeat_ticks: 1
  pre_vote: false
  check_quorum: true
  stop_transfers: true
  snapshot_count: 1000
  snapshot_catch_up: 100
  snapshot_ticks: 50
variants:
  - {name: defaults}
  - {name: pre_vote true, set: {etcd_raft.pre_vote: true}}
  - {name: check_quorum false, set: {etcd_raft.check_quorum: false}}
  - {name: stop_transfers false, set: {etcd_raft.stop_transfers: false}}
