scenario: "Leases and clock rates: when may a lease be granted again?"
about: |
  This scenario tests the exact limit at which two holders of a lease become possible. Look at
  `leader_overlap_time`: it is 0 with `8.18181 s`, and more than 0 with `8.19 s`.

  The clocks may differ from true time by e = 10 %, and the lease lasts L = 10 s. The lease is
  safe exactly if its holder stops after D <= L (1 - e) / (1 + e) = 8.18181 s. The holder's
  own clock measures D, from the moment when the holder sent the renewal.

  The clock of the holder n1 has a rate of 0.9, and that of the rival n2 a rate of 1.1. The
  rival reads the lease every one to two milliseconds. Messages take no time. Then n1 loses
  the server that stores the lease. n1 stops renew_deadline + retry_period after its last
  renewal, which is D.

    - `delayed`: latency makes the lease safer, because the rival sees each renewal later.
    - `often`: the holder renews every millisecond. client-go stores times in whole seconds,
      so the rival sees only the first renewal of each second, and counts from there. The
      other variants renew once per second to avoid this effect.

  Gray and Cheriton (1989) show that a slow clock of the holder and a fast clock of the
  grantor are dangerous. The formula with clock rates is derived here; their paper uses an
  error bound.
duration: 40s
seed: 7

cluster:
  nodes: 2
  overrides: {n2: {lease.retry_period: 1ms}}

algorithm: lease
lease:
  lease_duration: 10s
  renew_deadline: 7181810us
  retry_period: 1s
  request_timeout: 1s

network:
  latency: 0s

faults:
  - {at: 1ms, for: 2s, crash: n2}
  - {at: 3s, clock_drift: n1, to: -100000ppm}
  - {at: 3s, clock_drift: n2, to: 100000ppm}
  - {at: 15s..17s, block: {from: n1, to: s1}}

variants:
  - {name: "8.18181 s", set: {lease.renew_deadline: 7181810us}}
  - {name: "8.19 s", set: {lease.renew_deadline: 7190ms}}
  - {name: delayed, set: {lease.renew_deadline: 7190ms, network.latency: 10ms}}
  - name: often
    set: {lease.renew_deadline: 8180ms, lease.retry_period: 1ms, lease.request_timeout: 1ms}
