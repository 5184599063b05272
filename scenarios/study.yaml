scenario: The leader crashes once in 5 min; timeout 5 s
about: |
  One crash, for a sweep over packet loss, latency and the cluster's size:

      conclave sweep study --vary algorithm=raft,bully,lease --vary network.loss=0%,5%,10%,20% \
          --vary network.latency=1ms,50ms,200ms --vary cluster.nodes=3,5,9

  The timeouts are equal, but only Raft has a guard against the writes of an old leader. Only the
  lease uses TCP. For a fair comparison, use `loss-study`.
duration: 5m

cluster: {nodes: 5}
network: {latency: 10ms}

algorithm: raft
failure_timeout: 5s

faults:
  - {at: 60s..70s, crash: leader}
