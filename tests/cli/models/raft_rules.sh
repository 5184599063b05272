#!/usr/bin/env bash
# raft_rules.sh CONCLAVE: options of Raft keep their meaning in combination with others.
source "$(dirname "$0")/../../library"
cd "$work"

# The only voter has no successor to wait for.
cat >stop.yaml <<'END'
algorithm: raft
raft: {stop_transfers: true}
cluster: {nodes: 1, spares: 2}
steps: [{wait: leaders == 1}, {stop: n1}, {wait: 1ms}, {check: leaders == 0}]
END
ends_with 0 run stop.yaml

# A follower that becomes busy waits longer, although etcd's rules keep a timeout for a whole term.
cat >load.yaml <<'END'
algorithm: raft
raft: {rules: etcd, pre_vote: true, load_aware: true, election_timeout: 1s..1500ms, heartbeat_interval: 100ms}
cluster: {nodes: 3}
steps:
  - campaign: n1
  - wait: 1s
  - {load: n2, to: 100%}
  - wait: 2s
  - crash: n1
  - wait: leaders == 1
  - check: leader == n3
END
ends_with 0 run load.yaml --runs 20

# A tick that has waited for the disk does not let a follower break the leader's lease.
cat >tick.yaml <<'END'
algorithm: raft
raft: {rules: etcd, pre_vote: true, leader_lease: true, election_timeout: 330ms..380ms, heartbeat_interval: 100ms, tick_interval: 55ms}
cluster: {nodes: 3}
network: {latency: 1ms}
steps:
  - campaign: n1
  - wait: 1s
  - block: {between: [n1, n3]}
  - wait: 1s..1100ms
  - {disk_stall: n2, for: 60ms}
  - write: n1
  - wait: 100ms..160ms
  - block: {between: [n1, n2]}
  - wait: leader == n2
  - wait: 100ms
END
ends_with 0 run tick.yaml --runs 20
