scenario: "Claim: Kubernetes fails over in less than a second"
about: |
  Claim: Kubernetes' leader election gives sub-second failover, with 15-second leases and a 10-second timeout.

  Source: a common statement, compared with tools/leaderelection of client-go

  Verdict: Wrong. With these settings, a failover takes 13 to 24 s after a crash, and up to 4.4 s after a stop that releases the lease.

  Seeds: 1..12

  Metrics: downtime.p50 downtime.p99 downtime.max

  The candidates read the lease every 2 to 4.4 s, so they see the last renewal between 2 s before
  the crash and 4.4 s after it. The lease expires 15 s later. The next read takes up to 4.4 s;
  more candidates shorten only this last part.
duration: 2h
settle: 1m
seed: 1

cluster: {nodes: 2}
algorithm: lease
network: {latency: "uniform(1ms, 5ms)"}
faults:
  - {every: 100s..140s, for: 40s, crash: leader}

variants:
  - {name: 2 candidates, set: {expect: [safety_violations == 0, downtime.p50 > 13s, downtime.max < 24s]}}
  - {name: 5 candidates, set: {cluster.nodes: 5, expect: [safety_violations == 0, downtime.p50 > 13s, downtime.max < 24s]}}
  - name: release on cancel
    set: {lease.release_on_cancel: true, faults: [{every: 100s..140s, for: 40s, stop: leader}],
          expect: [safety_violations == 0, downtime.p50 > 1s, downtime.max < 4500ms]}
