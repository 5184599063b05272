scenario: "client-go's leader election with its defaults: a crash, an isolation, a release"
about: |
  This scenario measures how long Kubernetes' client-go needs for a failover with its
  defaults. Look at `downtime`.

  The lease lasts 15 s, the renew deadline is 10 s, and the retry period is 2 s
  (kubernetes/client-go, tools/leaderelection). Messages take no time here.

    - `1`, `2`, `4`: the holder crashes at a random instant between two renewals, and one, two
      or four candidates wait. A candidate reads the lease every 2 to 4.4 s. It may take the
      lease at its first read later than 15 s after it saw the last renewal. This makes 13 to
      23.8 s, and 17.35 s on average for one candidate.
    - `cut`: the holder loses the API server. It stops 12 s after its last renewal.
    - `release`: the holder stops and releases the lease (ReleaseOnCancel).
duration: 100s
seed: 15

cluster:
  nodes: 2

algorithm: lease

network:
  latency: 0s

faults:
  - {at: 60s..62s, crash: leader}

variants:
  - {name: "1", set: {cluster.nodes: 2}}
  - {name: "2", set: {cluster.nodes: 3}}
  - {name: "4", set: {cluster.nodes: 5}}
  - name: cut
    set:
      faults: []
      steps: [{wait: 60s}, {wait: leader receives LeaseResponse}, {for: 30s, block: {from: leader, to: s1}}]
  - {name: release, set: {lease.release_on_cancel: true, faults: [{at: 60s..62s, stop: leader}]}}

expect:
  - safety_violations == 0
