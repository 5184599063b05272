system: redis_lock
about: an application that elects its leader with Redis' SET NX PX
algorithm: lock
terms: {leader: holder}
settings:
  timeout: {unit: s, default: 30, about: time to live of the key; the default is Redisson's}
  sleep: {unit: ms, default: 100, about: time between two attempts to get the lock}
options:
  ttl: "{timeout}"
  retry_interval: "{sleep}"
  watch: false
  stored_as: volatile_key
  steps_down: when_refused
network: {transport: tcp}
outage_stops: the work that only the leader does
remedies:
  - set: {redis_lock.steps_down: at_deadline}
    say: a deadline for the holder
    for: [two_writers]
    how: stop the work after 90 % of the timeout, counted from sending the last successful renewal
  - set: {redis_lock.stored_as: key}
    say: persistence
    for: [two_writers, stays_down]
    cost: each write to Redis waits for the disk
    how: set `appendonly yes` and `appendfsync always` in redis.conf
  - set: {workload.guard: fencing}
    say: fencing
    for: [two_writers]
    cost: the program and every resource that it writes to must support the token
    how: send a counter that each acquisition increments as a fencing token with each write, and make the resource
      reject any token below the highest that it has seen
    source: Kleppmann 2016, "How to do distributed locking"
tunable: [timeout]
timing:
  timeout: {sensible: 5..120}
change:
  where: in the program, as an argument of Redis.lock()
  each: "{name}={value}"
  meanwhile: each holder sets its own timeout, so mixed values have no side effects
source: redis-py 8.2, lock.py; Redisson, RedissonBaseLock.java
covers: "redis-py's Lock, renewed at a third of its time by a program that ignores connection errors and timeouts. With appendonly, set `stored_as` to `key`"
leaves_out: Redlock and replicas; snapshots, with which the lock survives a clean restart
