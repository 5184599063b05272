scenario: "etcd's raft: a server that lost its disk cannot return"
about: |
  This scenario shows what happens to a server with an empty disk in etcd's raft 3.4.23. Look at
  `downtime`. The variant `raft` has a leader again; `etcd_raft` does not:

      conclave run scenarios/real/etcd-lost-disk.yaml --variant etcd_raft --seed 1

    1. n1 leads. n2 restarts with an empty disk and with its old number.
    2. The leader still believes that n2 has its old entries. The next heartbeat tells n2 that
       more entries are committed than n2 has.
    3. etcd's raft panics: "tocommit is out of range. Was the raft log corrupted, truncated,
       or lost?". The trace shows `Failed`, and it shows it again after each restart.
    4. n1 crashes. Only n3 is left, so there is no leader.

  etcd does this on purpose, because a server without its disk might vote twice. An operator
  must remove the member and add a new one. Our Raft accepts n2 again. It assumes that a disk
  is never lost, so its invariants do not hold after such a loss.
duration: 10s
settle: 0s
seed: 1
cluster: {nodes: 3}
algorithm: raft
raft: {election_timeout: 1s..2s, heartbeat_interval: 100ms}
network: {latency: 2ms}
workload: {interval: 50ms, guard: quorum}
faults:
  - {at: 4s, transfer: n1}
  - {at: 5s, wipe: n2}
  - {at: 5200ms, restart: n2}
  - {at: 7s, crash: n1}
expect:
  - downtime.max < 2500ms # n1 is down for the last 3 s
variants:
  - {name: raft, set: {algorithm: raft}}
  - {name: etcd_raft, set: {algorithm: etcd_raft, expect: [downtime.max > 2500ms]}}
