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
postgres_lock ["postgres_lock.idle_session_timeout=15s","postgres_lock.steps_down=at_deadline"]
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
is set '["cluster.overrides={}"]'

# The lines for api.LockOptions are Go: a string and a time.Duration.
echo '{system: consul_lock, cluster: {nodes: 2}, duration: 3m, faults: [{at: 60s..70s, kill: leader}],
  expect: [downtime.max < 26s]}' >s.yaml
ends_with 0 tune s.yaml
says 'SessionTTL: "10s",'
says 'LockDelay: 5 * time.Second,'
