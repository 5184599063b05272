#!/usr/bin/env bash
# raft_rejoin.sh CONCLAVE: with etcd's rules, a server with a higher term rejoins, although leases reject its candidacies.
source "$(dirname "$0")/../../library"
cd "$work"

cat >rejoin.yaml <<'END'
algorithm: raft
raft: {rules: etcd, heartbeat_interval: 30ms}
cluster: {nodes: 3}
steps:
  - wait: leaders == 1
  - wait: 1s
  - isolate: follower
    for: 1s
  - wait: 5s
  - check: n1.term == n2.term and n2.term == n3.term
END
for lease in follower_lease leader_lease; do
    ends_with 0 run rejoin.yaml --runs 10 --set raft.$lease=true
done
