system: consul_lock
about: an application that elects its leader with a Consul session
algorithm: lock
terms: {leader: holder}
settings:
  SessionTTL: {unit: s, default: 15, from: ttl / 2, about: time to live of the session; Consul waits twice as long}
  LockDelay: {unit: s, default: 15, from: lock_delay, about: how long nobody gets the lock of an expired session}
refuses:
  - {if: SessionTTL < 10s, because: by default Consul refuses a TTL below 10 s}
  - {if: LockDelay < 1ms, because: "api.Lock does not send a LockDelay of 0, so Consul uses 15 s"}
options:
  ttl: "{2 * SessionTTL}"
  renew_interval: "{SessionTTL / 2}"
  retry_interval: 1s
  # Consul shortens the delay to 60 s. During it, waiters try every 5 s.
  lock_delay: "{(min(LockDelay, 60s) + 4999ms) / 5s * 5s}"
  steps_down: at_first_error
  changes_server: never
  holder_watches: true
  failover_restarts_delay: false
# Go probes an idle connection for minutes. This value is an assumption.
network: {transport: tcp, keep_alive: 2m}
outage_stops: the work that only the leader does
remedies:
  # The deadline does not rely on the doubled TTL for safety. A failed health check would end the session before it.
  - set: {consul_lock.steps_down: at_deadline, consul_lock.renew_deadline: "{SessionTTL + min(SessionTTL, LockDelay) * 4 / 5}"}
    say: a deadline for the holder
    for: [two_writers]
    how: create the session without health checks (CreateNoChecks), retry after errors, and stop the work after renew_deadline,
      counted from sending the last successful renewal
  - set: {workload.guard: fencing}
    say: fencing
    for: [two_writers]
    cost: the program and every resource that it writes to must support the token
    how: send the key's LockIndex as a fencing token with each write, and make the resource
      reject any token below the highest that it has seen
    source: Kleppmann 2016, "How to do distributed locking"
tunable: [SessionTTL, LockDelay]
timing:
  SessionTTL: {sensible: 10..120}
  LockDelay: {sensible: 5..60}
change:
  where: in the program, in api.LockOptions
  each: "{name}: {value}s"
  meanwhile: each session has its own values, so mixed values have no side effects
source: Consul, api/lock.go, api/session.go and agent/consul/session_ttl.go
covers: api.Lock with MonitorRetries 0, and each instance connected to another server
leaves_out: local agents; health checks, which end a session within seconds if its agent or server fails
