#!/usr/bin/env bash
# tune_locks.sh CONCLAVE: an isolated holder of a lock gets a deadline, and not a longer TTL.
source "$(dirname "$0")/../../library"
cd "$work"

while read -r system fix; do
    echo "{system: $system, cluster: {nodes: 2}, duration: 6m, workload: {interval: 1s},
      faults: [{at: 60s..80s, for: 100s, isolate: leader}]}" >s.yaml
    ends_with 0 tune s.yaml --json
    is ruling choose
    is set "$fix"
done <<'END'
etcd_lock ["etcd_lock.renew_deadline=54s"]
consul_lock ["consul_lock.steps_down=at_deadline","consul_lock.renew_deadline=27s"]
redis_lock ["redis_lock.steps_down=at_deadline"]
postgres_lock ["postgres_lock.idle_session_timeout=15s","postgres_lock.steps_down=at_deadline","workload.guard=fencing"]
END

# A failover of two hours is a problem, although it is the default.
echo '{system: postgres_lock, cluster: {nodes: 2}, duration: 3m}' >s.yaml
ends_with 0 tune s.yaml --json
is ruling choose
holds "j ->> '\$.set[0]' LIKE 'postgres_lock.idle_session_timeout=%'"

# A TTL of a minute is sensible, and one of an hour is not.
echo '{algorithm: lock, cluster: {nodes: 2}, duration: 5m}' >s.yaml
ends_with 0 tune s.yaml --set lock.ttl=1m --json
is ruling keep
ends_with 0 tune s.yaml --set lock.ttl=1h --json
is set '["lock.ttl=15s"]'

# A member without an owner check loses no protection when it gets the settings of the others.
echo '{algorithm: lock, lock: {stored_as: key}, network: {transport: tcp}, duration: 3m, workload: {interval: 1s},
  cluster: {nodes: 3, overrides: {n1: {lock.release_checks_owner: false}}},
  faults: [{at: 60s..70s, for: 30s, pause: leader}]}' >s.yaml
ends_with 0 tune s.yaml --json
is set '["cluster.overrides={}","workload.guard=fencing"]'

# The lines for api.LockOptions are Go: a string and a time.Duration.
echo '{system: consul_lock, cluster: {nodes: 2}, duration: 3m, faults: [{at: 60s..70s, kill: leader}],
  expect: [downtime.max < 26s]}' >s.yaml
ends_with 0 tune s.yaml
says 'SessionTTL: "10s",'
says 'LockDelay: 5 * time.Second,'

# api.Lock ignores those two fields if it is given a session, so with a deadline they belong to the session.
echo '{system: consul_lock, cluster: {nodes: 3}, duration: 5m, workload: {interval: 1s},
  faults: [{at: 60s..70s, for: 90s, isolate: leader}], expect: [split_brain == 0]}' >s.yaml
ends_with 0 tune s.yaml --json
is change $'TTL: "15s",\nLockDelay: 15 * time.Second,'
ends_with 0 tune s.yaml --set 'expect=[split_brain == 0, failover_time.max < 35s]' --json
is change $'TTL: "10s",\nLockDelay: 10 * time.Second,'
holds "j ->> '\$.change_where' LIKE '%renew it yourself%api.SessionEntry%'"

# Redis would lose its keys if it restarted before it has written the append-only file.
echo '{system: redis_lock, cluster: {nodes: 3}, duration: 5m, workload: {interval: 1s},
  faults: [{at: 60s..70s, for: 2s, kill: store}], expect: [split_brain == 0]}' >s.yaml
ends_with 0,1 review s.yaml --json
holds "j ->> '\$.changes[0].steps[0].where' LIKE '%CONFIG SET appendonly yes%aof_rewrite_in_progress:0%CONFIG REWRITE%'"

# As in redis-py, a plain number for `sleep` is in seconds.
ends_with 0 check s.yaml --set redis_lock.sleep=1 && says 'sleep 1 s'
ends_with 0 check s.yaml --set redis_lock.sleep=0.1 && says 'sleep 100 ms'
ends_with 0 check s.yaml --set redis_lock.sleep=100ms --strict
ends_with 1,2 check s.yaml --set redis_lock.sleep=100 --strict

# Two members have no quorum while one restarts.
echo '{system: etcd, etcd: {election-timeout: 5000}, duration: 2m, faults: [{at: 60s, for: 1s, kill: leader}]}' >s.yaml
ends_with 0,1 tune s.yaml --set cluster.nodes=2 --set etcd.election-timeout=20000 && says 'each restart loses quorum'
ends_with 0,1 tune s.yaml --set cluster.nodes=3 --set etcd.election-timeout=20000 && says 'Before each restart' && omits 'loses quorum'
