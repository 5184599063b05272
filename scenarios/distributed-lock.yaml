scenario: "A distributed lock: which guard ensures that only one client holds it?"
about: |
  This scenario shows when two clients hold the same lock, and how to prevent it. Look at
  `double_grants` and `stale_lock_writes`.

  Four clients request one lock from the leader. A client holds the lock for 1 to 9 s. It
  checks its lease of 10 s, and then writes to a shared resource. Every two to three minutes
  the leader is paused for 25 s.

    - `raft, quorum`: each grant is an entry of the replicated log, so the next leader knows
      it. No lock is granted twice.
    - `raft, new leader waits`: grants are not replicated. A new leader waits for the duration
      of a lease before it grants the lock. This is correct, too, but the lock is not
      available for 10 s after each election. The leader answers 92 % of the requests instead
      of 99.9 %.
    - `raft, new leader grants`: a new leader does not wait. This causes 14 double grants, 31
      s with two lock holders, and 3 stale writes. A write is stale if the resource has
      already seen a newer token.
    - `lease, none`: after a pause, a leader of Kubernetes' client-go continues to lead for up
      to renew_deadline. Two leaders grant the lock at once, and a waiting new leader does not
      help. This causes 48 double grants, 126 s with two lock holders, and 20 stale writes.
    - `lease, fencing`: two clients still hold the lock, but the resource refuses the 20 stale
      writes (Kleppmann 2016).
    - `slow clients, quorum`: a client can stall between the check of its lease and its write
      (median 20 ms, with a long tail). Another client may then hold the lock. No lock service
      can prevent this: 6 writes are stale.
    - `slow clients, fencing`: the resource refuses the stale writes.

  A run takes half an hour and grants the lock about 350 times. All values are means over 50
  seeds.
duration: 30m
settle: 1m
seed: 1

cluster:
  nodes: 5

algorithm: raft

network:
  latency: uniform(1ms, 5ms)

workload:
  kind: lock
  clients: 4
  interval: 500ms
  hold: uniform(1s, 9s)
  lock_lease: 10s
  duration: 20ms
  guard: quorum

faults:
  - {every: 2m..3m, for: 25s, pause: leader}

variants:
  - name: raft, quorum
    set:
      expect: [safety_violations == 0, lock_grants > 300, double_grants == 0, stale_lock_writes == 0]
  - name: raft, new leader waits
    set:
      workload.guard: none
      expect: [safety_violations == 0, double_grants == 0, client_availability < 95%]
  - name: raft, new leader grants
    set:
      workload.guard: none
      workload.new_leader: grants
      expect: [safety_violations == 0, double_grants > 5, client_availability > 99%]
  - name: lease, none
    set:
      algorithm: lease
      workload.guard: none
      expect: [safety_violations == 0, double_grants > 20, stale_lock_writes > 5]
  - name: lease, fencing
    set:
      algorithm: lease
      workload.guard: fencing
      expect: [safety_violations == 0, double_grants > 20, stale_lock_writes == 0, fenced_lock_writes > 5]
  - name: slow clients, quorum
    set:
      workload.duration: lognormal(20ms, 3)
      expect: [safety_violations == 0, double_grants > 0, stale_lock_writes > 0]
  - name: slow clients, fencing
    set:
      workload.duration: lognormal(20ms, 3)
      workload.guard: fencing
      expect: [safety_violations == 0, stale_lock_writes == 0, fenced_lock_writes > 0]

expect:
  - safety_violations == 0
