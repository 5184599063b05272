#!/usr/bin/env bash
# advice_candidates.sh CONCLAVE: a remedy fits the other settings of its candidate, and no setting shortens a timeout unasked.
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { echo "{cluster: {nodes: 2}, $*}" >s.yaml; }
# fix_is SETTING…: in alphabetical order.
fix_is() {
    is ruling choose
    holds "(SELECT group_concat(value, ' ') FROM (SELECT value FROM json_each(j, '\$.set') ORDER BY value)) = '$*'"
}

# Fencing needs a counter that survives a restart of Redis.
scenario 'system: redis_lock, redis_lock: {sleep: 2}, duration: 3m, workload: {interval: 1s, duration: 900ms},
  faults: [{at: 30s..40s, for: 50s, pause: leader}], expect: [stale_writes == 0]'
ends_with 0 tune s.yaml --json
fix_is redis_lock.stored_as=key workload.guard=fencing

# Consul's failover is the sum of two waits, and the deadline follows both.
scenario 'system: consul_lock, duration: 6m, faults: [{at: 30s..40s, for: 3m, isolate: leader}],
  expect: [split_brain == 0, failover_time.max < 30s]'
ends_with 0 tune s.yaml --json
fix_is consul_lock.LockDelay=5 consul_lock.SessionTTL=10 consul_lock.renew_deadline=14s consul_lock.steps_down=at_deadline

# A deadline that the scenario has already follows a longer TTL.
scenario 'system: etcd_lock, etcd_lock: {TTL: 10, renew_deadline: 9s}, duration: 1m'
ends_with 0 tune s.yaml --ride-out 10s --json
fix_is etcd_lock.TTL=30 etcd_lock.renew_deadline=27s

# A timeout that is off gets the value that the stalls need.
scenario 'system: postgres_lock, duration: 1m'
ends_with 0 tune s.yaml --ride-out 10s --json
fix_is postgres_lock.idle_session_timeout=30000 workload.guard=fencing
scenario 'system: postgres_lock, duration: 5m, faults: [{every: 1m..2m, for: 15s..25s, pause: store}]'
ends_with 0 tune s.yaml --json
fix_is postgres_lock.idle_session_timeout=30000 workload.guard=fencing

# PostgreSQL has no lock delay.
scenario 'system: postgres_lock, postgres_lock: {idle_session_timeout: 15s, steps_down: at_deadline}, duration: 2m,
  workload: {interval: 1s}, faults: [{at: 60s..70s, for: 1s, kill: store}], expect: [split_brain == 0]'
ends_with 0,1 why s.yaml --json
is 'changes[0].set' '["workload.guard=fencing"]'

# The file of etcd has no entry for fencing.
echo '{system: etcd, cluster: {nodes: 3}, duration: 20s, workload: {interval: 100ms, acknowledged_by: resource},
  faults: [{at: 5s..6s, for: 5s, isolate: leader}], expect: [split_brain == 0]}' >s.yaml
ends_with 0,1 why s.yaml --json
is 'changes[0].set' '["workload.guard=fencing"]'

# A shorter tick is a shorter timeout: it needs a request, and has that cost.
echo '{system: zookeeper, cluster: {nodes: 3}, duration: 5m, faults: [{every: 60s..90s, for: 21s..26s, pause: leader}]}' >s.yaml
ends_with 0 tune s.yaml --json
is set '[]'
ends_with 0 tune s.yaml --vary zookeeper.tickTime=700..2000 --json
holds "j ->> '\$.cures[0].cost' LIKE '%shorter stalls%'"
