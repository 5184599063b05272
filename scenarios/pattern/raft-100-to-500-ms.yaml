scenario: "Claim: Raft elects a leader in 100 to 500 ms"
about: |
  Claim: Raft's election time is 100 to 500 ms.

  Source: common comparisons of algorithms; timeouts of Ongaro and Ousterhout 2014, section 9.3

  Verdict: Partly true. It holds only if the election timeout is about that long.

  Seeds: 1..12

  Metrics: downtime.p50 downtime.p99 downtime.max

  The downtime after a crash is about one election timeout, minus the age of the last heartbeat.
  So express it in timeouts and latencies.
duration: 30m
settle: 10s
seed: 1

cluster: {nodes: 5}
algorithm: raft
raft: {election_timeout: 150ms..300ms, heartbeat_interval: 75ms}
network: {latency: "uniform(1ms, 5ms)"}
faults:
  - {every: 15s..20s, for: 6s, crash: leader}

variants:
  - name: paper, 150-300 ms
    set: {expect: [safety_violations == 0, downtime.p50 > 100ms, downtime.p50 < 500ms, downtime.p99 < 500ms]}
  - name: paper's fastest, 12-24 ms
    set: {raft.election_timeout: 12ms..24ms, raft.heartbeat_interval: 6ms,
          expect: [safety_violations == 0, downtime.p50 < 30ms]}
  - name: etcd's defaults, 1-2 s
    set: {raft.election_timeout: 1s..1999ms, raft.heartbeat_interval: 100ms,
          expect: [safety_violations == 0, downtime.p50 > 1s]}
  - name: wide area, 300-600 ms
    set: {raft.election_timeout: 300ms..600ms, raft.heartbeat_interval: 150ms, network.latency: "uniform(30ms, 40ms)",
          expect: [safety_violations == 0, downtime.p50 < 500ms, downtime.p99 > 500ms]}
