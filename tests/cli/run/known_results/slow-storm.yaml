scenario: No gap ends a storm while no winner is usable
extends: blocked-winners.yaml
raft: {rules: etcd, pre_vote: true, election_timeout: 400ms..800ms, heartbeat_interval: 100ms}
expect: [leader_changes >= 25, storms >= 1]
