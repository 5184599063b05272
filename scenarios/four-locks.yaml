scenario: A lock in etcd, Consul, Redis and PostgreSQL
about: |
  Three instances of an application elect their leader with a lock. Each store has a timeout of
  15 s, its usual client, and the same failures. `--each-fault` runs each failure alone:

      conclave sweep four-locks --each-fault --runs 20
      conclave plot four-locks.db -o locks.svg

  With each of these clients, an isolated holder can overlap with its successor, and a paused one
  writes once more when it resumes. To reject these writes, add `--set workload.guard=fencing`.
duration: 16m
cluster: {nodes: 3}
system: etcd_lock
workload: {interval: 1s}

faults:
  - {name: holder stops, at: 60s..75s, for: 1m, stop: leader}
  - {name: holder killed, at: 210s..225s, for: 1m, kill: leader}
  - {name: machine lost, at: 360s..375s, for: 1m, crash: leader}
  - {name: holder pauses, at: 510s..525s, for: 1m, pause: leader}
  - {name: holder isolated, at: 660s..675s, for: 1m, isolate: leader}
  - {name: store restarts, at: 840s..855s, for: 2s, kill: store}

variants:
  - {name: etcd, set: {etcd_lock.TTL: 15}}
  - {name: Consul, set: {system: consul_lock, consul_lock.SessionTTL: 15}}
  - {name: Redis, set: {system: redis_lock, redis_lock.timeout: 15}}
  - {name: PostgreSQL, set: {system: postgres_lock, postgres_lock.idle_session_timeout: 15000}}
