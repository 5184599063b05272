# Two of five nodes are partitioned from the start, and every datagram arrives twice.
duration: 20s
cluster: {nodes: 5}
algorithm: raft # --program takes its place
network: {latency: 2ms, duplicate: 100%}
faults: [{at: 0s, partition: [[n1, n2], [n3, n4, n5]]}]
expect: [elected_without_quorum == 0]
