#!/usr/bin/env bash
# lock_systems.sh CONCLAVE: `import`, `review` and `logs` say that they read no files of the locks.
source "$(dirname "$0")/../../library"
cd "$work"
echo 'timeout 300' >redis.conf # the server's limit for idle clients, and not the lock's `timeout`

for system in consul_lock etcd_lock postgres_lock redis_lock; do
    refuses 'cannot read the configuration' import redis.conf --system $system --nodes 3
    refuses 'cannot read the configuration' review redis.conf --system $system --nodes 3
    refuses 'cannot read the logs' logs redis.conf --system $system
done
ends_with 2 import redis.conf --nodes 3 && omits redis_lock
ends_with 0 import --system redis_lock --nodes 3 --set timeout=6 && says 'timeout: 6'
