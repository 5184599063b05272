scenario: "Claim: a lease is acquired in 10 to 100 ms"
about: |
  Claim: Lease-based election takes 10 to 100 ms.

  Source: a common comparison of algorithms; client-go's defaults for the timing

  Verdict: Misleading: a candidate needs 10 to 100 ms to take a free lease, but after a crash the lease is free only when it has expired

  Seeds: 1..12

  Figures: election_time.p50 downtime.p50 downtime.max

  A candidate takes a free lease with one compare-and-swap, which needs a few messages
  (`election_time`). But after a crash the lease is not free (`downtime`).
    - The candidates must see no renewal for the whole duration of the lease. Then one of them
      must read the lease again. With client-go's defaults this takes at least 13 s, and here
      up to 21 s.
    - A leader that stops and releases its lease saves the duration of the lease, but not the
      retry period.
    - The API allows leases of one second and more. With one second, the median failover takes
      most of a second, and at most 1.5 s. Some failovers are much shorter: client-go stores
      times in whole seconds, so other candidates do not see a second renewal within the same
      second. For them, such a short lease can expire while its holder is alive.
duration: 1h
settle: 1m
seed: 1

cluster: {nodes: 3}
algorithm: lease
network: {latency: "uniform(1ms, 5ms)"}
faults:
  - {every: 100s..140s, for: 40s, crash: leader}

variants:
  - name: crash, client-go's defaults
    set: {expect: [safety_violations == 0, election_time.p50 < 100ms, downtime.p50 > 13s, downtime.max < 21s]}
  - name: stop with release
    set: {lease.release_on_cancel: true, faults: [{every: 100s..140s, for: 40s, stop: leader}],
          expect: [safety_violations == 0, election_time.p50 < 100ms, downtime.p50 > 100ms, downtime.max < 4500ms]}
  - name: crash, lease of 1 s
    set: {lease.lease_duration: 1s, lease.renew_deadline: 700ms, lease.retry_period: 200ms,
          expect: [safety_violations == 0, downtime.p50 > 500ms, downtime.p50 < 1s, downtime.max > 1s, downtime.max < 1600ms]}
