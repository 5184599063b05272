scenario: "Redis Sentinel: lost writes, a second failover, and six minutes without a master"
about: |
  One master, two replicas and three sentinels. Each variant shows something that Redis Sentinel
  is known for.

    - `crash`: the master crashes. After `down-after-milliseconds`, the sentinels promote a replica.
    - `cut off`: the master loses its connections for 30 s, and its clients keep writing. When
      it returns, it becomes a replica, and discards what it has written since
      (`lost_writes`).
    - `cut off, min_replicas_to_write`: the master refuses writes when it has not heard a replica
      for 10 s, so it loses fewer.
    - `down_after: 1s`: the master's process dies. A second failover sometimes deposes the new
      master, which is healthy (`false_failovers`): after a failover, a sentinel may connect to
      the new master only a second later, and considers it down. With 2 s, this never happens.
    - `split vote`: the machine that crashes also runs a sentinel, and messages take 40 ms. The
      other two sentinels must agree on one of them. In a fifth of the runs, each votes for
      itself. Both then wait for twice `failover-timeout`, so for six minutes there is no master.
      With five sentinels, this is rarer.
duration: 3m
settle: 0s
seed: 1
cluster: {nodes: 3}
system: redis_sentinel
redis_sentinel: {down-after-milliseconds: 5000}
network: {latency: "uniform(1ms, 5ms)"}
workload: {interval: 50ms, guard: none}
faults: [{at: 60s..62s, crash: leader}]
expect: [safety_violations == 0]
variants:
  - name: crash
    set: {expect: [safety_violations == 0, downtime.max < 8s, false_failovers == 0]}
  - name: cut off
    set:
      faults: [{at: 60s..62s, for: 30s, isolate: leader}]
      expect: [safety_violations == 0, lost_writes > 500]
  - name: cut off, min_replicas_to_write
    set:
      redis_sentinel.min-replicas-to-write: 1
      faults: [{at: 60s..62s, for: 30s, isolate: leader}]
      expect: [safety_violations == 0, lost_writes < 250]
  - name: "down_after: 1s"
    set:
      redis_sentinel.down-after-milliseconds: 1000
      faults: [{at: 60s..62s, kill: leader}]
      expect: [safety_violations == 0, {sometimes: false_failovers > 0}]
  - name: split vote
    set:
      duration: 8m
      network.latency: 40ms
      faults: [{at: 60s..62s, crash: [leader, s1]}]
      expect: [safety_violations == 0, {sometimes: downtime.max > 6m}]
  - name: split vote, five sentinels
    set:
      duration: 8m
      network.latency: 40ms
      redis_sentinel.sentinels: 5
      faults: [{at: 60s..62s, crash: [leader, s1]}]
