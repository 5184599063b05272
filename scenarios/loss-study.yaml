scenario: A study of packet loss
about: |
  How do packet loss, latency and the cluster's size change the downtime of three algorithms?
  Two commands give a table and a plot:

      conclave sweep loss-study --vary algorithm=raft,bully,lease --vary network.loss=0%,5%,10%,20% \
          --vary network.latency=1ms,50ms,200ms --vary cluster.nodes=3,5,9
      conclave plot loss-study.db -o loss-study.svg

  All algorithms have the same timeout, transport and guard, and each seed draws Bully's ranks.
  Try `--set workload.guard=fencing`, and `--set network.transport=datagram`.
duration: 3m

cluster: {nodes: 5, priorities: shuffled}
network: {transport: tcp, latency: 10ms}

algorithm: raft
failure_timeout: 5s
leader_change_cost: 0s   # only downtime counts
raft: {pre_vote: true, check_quorum: true}
bully: {takeover: false}   # as in the others, a node that returns leaves the leader alone
workload: {guard: none, acknowledged_by: resource}

faults:
  - {at: 60s..70s, crash: leader}
