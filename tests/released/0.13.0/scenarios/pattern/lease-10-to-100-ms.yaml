scenario: "Claim: a lease is acquired in 10 to 100 ms"
about: |
  Claim: Lease-based election takes 10 to 100 ms.

  Source: common comparisons of algorithms; client-go's defaults for the timing

  Verdict: Misleading. A candidate needs that long to acquire a free lease, but after a crash the lease must first expire.

  Seeds: 1..12

  Metrics: election_time.p50 downtime.p50 downtime.max

  `election_time` covers the compare-and-swap on a free lease, and `downtime` the whole failover.
    - With client-go's defaults, the lease lasts 15 s, and the median failover takes a little longer.
    - A leader that stops and releases its lease saves the lease duration, but not the retry
      period.
    - The shortest lease that the API allows is one second. Some failovers are then much shorter
      than the median: client-go stores times in whole seconds, so candidates miss a second
      renewal within the same second. Such a lease can therefore expire while its holder is alive.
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
    # `check` warns of it: others see renew times in whole seconds, so two leaders may act.
    set: {lease.lease_duration: 1s, lease.renew_deadline: 700ms, lease.retry_period: 200ms,
          expect: [safety_violations == 0, downtime.p50 > 500ms, downtime.p50 < 1s, downtime.max > 1s, downtime.max < 1600ms]}
