scenario: The leader crashes once in 5 min; timeout 5 s
about: |
  How do packet loss, latency and the cluster's size change the downtime of three algorithms?
  Two commands give a table and a plot:

      conclave sweep study --vary algorithm=raft,bully,lease --vary network.loss=0%,5%,10%,20% \
          --vary network.latency=1ms,50ms,200ms --vary cluster.nodes=3,5,9
      conclave plot study.db -o study.svg

  Messages are datagrams here. Each lost request or answer costs the lease's holder a request
  timeout, and it steps down if no renewal succeeds within its deadline. Real clients use TCP,
  which retransmits sooner: `--set network.transport=tcp`.
duration: 5m

cluster: {nodes: 5}
network: {latency: 10ms}

algorithm: raft
failure_timeout: 5s

faults:
  - {at: 60s..70s, crash: leader}
