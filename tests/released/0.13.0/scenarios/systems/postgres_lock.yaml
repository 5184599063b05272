system: postgres_lock
about: an application that elects its leader with a PostgreSQL advisory lock
algorithm: lock
terms: {leader: holder}
settings:
  idle_session_timeout: {unit: ms, default: 0, about: "idle time after which the server ends a session; 0: never"}
  check_interval: {unit: s, default: 5, about: time between two queries of the holder on the lock's connection; an assumption}
options:
  ttl: "{idle_session_timeout}"
  renew_interval: "{check_interval}"
  retry_interval: 500ms
  stored_as: connection
  queue: true
  steps_down: when_refused
# Linux closes a silent connection after 7200 s + 9 × 75 s. The model does so after twice keep_alive.
network: {transport: tcp, keep_alive: 3937s}
outage_stops: the work that only the leader does
remedies:
  # The timeout alone would give an isolated holder a successor while it still works.
  - set: {idle_session_timeout: "{3 * check_interval}", postgres_lock.steps_down: at_deadline}
    if: idle_session_timeout < 1ms
    for: [stays_down, outage]
    cost: a holder that stalls for this long loses the lock
    how: set idle_session_timeout on the lock's connection, and stop the work after 90 % of it, counted from sending the last
      successful query
  - set: {postgres_lock.steps_down: at_deadline}
    say: a deadline for the holder
    for: [two_writers]
    how: stop the work after 90 % of idle_session_timeout, counted from sending the last successful query
    if: idle_session_timeout > 0ms
  - set: {workload.guard: fencing}
    say: fencing
    for: [two_writers]
    cost: the program and every resource that it writes to must support the token
    how: send a sequence number that each new holder draws as a fencing token with each write, and make the resource
      reject any token below the highest that it has seen
    source: Kleppmann 2016, "How to do distributed locking"
tunable: [idle_session_timeout + check_interval, check_interval]
timing:
  idle_session_timeout: {sensible: 10000..120000, cost: a holder that stalls for this long loses the lock}
  check_interval: {share: 0..1/2}
change:
  where: in the program, for the lock's connection
  each: "{name} = {value}"
  meanwhile: each connection has its own values, so mixed values have no side effects
source: PostgreSQL 15, "Advisory Locks" and postgresql.conf.sample
covers: pg_advisory_lock() on a connection of its own; with pg_try_advisory_lock(), set `queue` and `watch` to false
leaves_out: connection poolers
