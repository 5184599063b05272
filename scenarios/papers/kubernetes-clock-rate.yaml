scenario: "client-go: how different may the rates of two clocks be?"
about: |
  This scenario finds out when a slow clock causes two lease holders in Kubernetes' client-go.
  Look at `leader_overlap_time`. `conclave threshold` finds the clock rate from which two holders
  exist.

  The holder is isolated from the API server. Either the clock of the holder is slow, or the
  clock of its rival is fast. The names of the variants give the lease duration, the renew
  deadline and the retry period in seconds. OpenShift uses 137/107/26.

  client-go's documentation says that it tolerates a ratio of about LeaseDuration /
  RenewDeadline. In fact the holder stops later: RenewDeadline + RetryPeriod after its last
  renewal, by its own clock. It first waits for a retry period, and only then the renew
  deadline starts.
duration: 10m
seed: 3

cluster:
  nodes: 2

algorithm: lease

network:
  latency: 0s

faults: # the drift begins before the last renewal, even with a retry period of 26 s
  - {at: 20s, clock_drift: leader, to: 0ppm}
  - {at: 62s..64s, for: 400s, block: {from: leader, to: s1}}

variants:
  - {name: 15/10/2 slow holder}
  - {name: 15/10/2 fast rival, set: {faults.0: {at: 20s, clock_drift: follower, to: 0ppm}}}
  - {name: 60/40/5 slow holder, set: {lease.lease_duration: 60s, lease.renew_deadline: 40s, lease.retry_period: 5s}}
  - name: 137/107/26 slow holder
    set: {lease.lease_duration: 137s, lease.renew_deadline: 107s, lease.retry_period: 26s}

expect:
  - safety_violations == 0
