scenario: A leader without its follower steps down
about: After a test of hashicorp/raft.
algorithm: hashicorp_raft
hashicorp_raft: {heartbeat_timeout: 50ms, election_timeout: 50ms, leader_lease_timeout: 50ms, commit_timeout: 5ms}
cluster: {nodes: 2}
network: {latency: 100us}
steps:
  - wait: all.leader == leader
  - isolate: follower
  - {wait: leaders == 0, within: 100ms}
  - {check: leaders == 0, for: 5 timeouts}
