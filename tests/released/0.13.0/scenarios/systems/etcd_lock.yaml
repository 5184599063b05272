system: etcd_lock
about: an application that elects its leader with etcd's Go package `concurrency`
algorithm: lock
terms: {leader: holder}
settings:
  TTL: {unit: s, default: 60, about: time to live of the session's lease}
refuses:
  - {if: TTL < 2s, because: with its default election timeout etcd grants at least 2 s}
options:
  ttl: "{TTL}"
  # The client sends on a tick of 500 ms, and looks at its deadline on a tick of 1 s.
  renew_interval: "{(TTL / 1500ms + 1) * 500ms}"
  retry_interval: 500ms
  answer_deadline: "{TTL}..{TTL + 1s}"
  changes_server: when_disconnected
  # The server revokes expired leases on a tick of 500 ms.
  lock_delay: 250ms
replaced_by: {answer_deadline: renew_deadline}
# Without DialKeepAliveTime, only the limit of TCP's retransmissions closes a silent connection.
network: {transport: tcp, keep_alive: 15m}
outage_stops: the work that only the leader does
remedies:
  - set: {etcd_lock.renew_deadline: "{TTL * 9 / 10}"}
    say: a deadline for the holder
    for: [two_writers]
    how: stop the work after 90 % of the TTL, counted from sending the last successful KeepAliveOnce(); Session.Done() comes too late
  - set: {workload.guard: fencing}
    say: fencing
    for: [two_writers]
    cost: the program and every resource that it writes to must support the token
    how: send the create revision of the lock's key as a fencing token with each write, and make the resource
      reject any token below the highest that it has seen
    source: Kleppmann 2016, "How to do distributed locking"
tunable: [TTL]
timing:
  TTL: {sensible: 5..120}
change:
  where: in the program, as an option of concurrency.NewSession()
  each: "concurrency.With{name}({value})"
  meanwhile: each session has its own TTL, so mixed values have no side effects
source: etcd 3.6, client/v3/lease.go, client/v3/concurrency and server/lease/lessor.go
covers: a program that stops its work when Session.Done() closes, and has all endpoints but no DialKeepAliveTime
leaves_out: the queue of waiters, in which a dead waiter blocks the others until its lease expires; gRPC's back-off,
  with which more holders lose the lock in a long restart of the store; the server's tick counts with its mean
