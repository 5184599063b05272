scenario: A Kubernetes leader gives back a lease that another leader holds
about: |
  This scenario shows a bug in the leader election of Kubernetes' client-go 0.34. Look at
  `leader_overlap_time`:

      conclave run scenarios/real/kubernetes-lease-released-late.yaml --seed 12

    1. The leader's requests to the API server are delayed for 15 s.
    2. The leader cannot renew its lease, and gives up after 10 s. With ReleaseOnCancel, it
       first tries to release the lease. Its work continues meanwhile.
    3. After 15 s the lease expires for the others, and the next leader takes it.
    4. Now the old leader's requests arrive. Its release fetches the newest version of the
       lease, which names the next leader, and clears it.
    5. A third candidate finds a lease without a holder and takes it. The second leader keeps
       working for up to 12 s.

  Two leaders act in 11 % of the runs, for up to 12 s. Without `release_on_cancel` this never
  happens.

  The reason is in tools/leaderelection/leaderelection.go. tryRelease() (line 326) fetches the
  lease (line 328), and then asks IsLeader() (line 338). IsLeader() looks at the record that
  the process observed before the Get, not at the one that it has just fetched. renew() calls
  release() (line 310) before Run() cancels the context of the leader's work (line 219). The
  line numbers belong to commit 32ce75a7d of kubernetes/client-go.
duration: 60s
settle: 0s
seed: 12
cluster: {nodes: 3}
algorithm: lease
lease: {release_on_cancel: true}
network: {transport: datagram, latency: 2ms}
workload: {interval: 100ms, guard: none}
faults:
  - {at: 30s, for: 15s, hold: {from: leader, to: s1}}
expect:
  - safety_violations == 0
variants:
  - name: released late
    set:
      expect: [safety_violations == 0, {sometimes: leader_overlap_time > 10s}]
  - name: not released
    set:
      lease.release_on_cancel: false
      expect: [safety_violations == 0, leader_overlap_time == 0s]
