# Every option of hashicorp_raft in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: hashicorp_raft
hashicorp_raft:
  heartbeat_timeout: 1s
  election_timeout: 1s
  leader_lease_timeout: 500ms
  commit_timeout: 50ms
  retransmission: 200ms
  pre_vote: true
  stop_transfers: false
  stop_drain: 0s
  restart_multiplier: 1
  autopilot: false
  autopilot_interval: 10s
  server_stabilization_time: 10s
  last_contact_threshold: 200ms
  cleanup_dead_servers: true
  dead_server_after: 6s
  min_quorum: 0
  gossip: true
  failure_wait: 10ms
  cap_heartbeat_backoff: true
variants:
  - {name: defaults}
  - {name: pre_vote false, set: {hashicorp_raft.pre_vote: false}}
  - {name: stop_transfers true, set: {hashicorp_raft.stop_transfers: true}}
  - {name: autopilot true, set: {hashicorp_raft.autopilot: true}}
  - {name: cleanup_dead_servers false, set: {hashicorp_raft.cleanup_dead_servers: false}}
  - {name: gossip false, set: {hashicorp_raft.gossip: false}}
  - {name: cap_heartbeat_backoff false, set: {hashicorp_raft.cap_heartbeat_backoff: false}}
