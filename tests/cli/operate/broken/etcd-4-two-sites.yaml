# 4 etcd members, 2+2 in two sites. Site A dies. What to do?
# The answer of an operator: no quorum (2 of 4). No timeout helps. Put a fifth member in a third site.
duration: 5m
system: etcd
cluster: {nodes: 4, regions: {a: [n1, n2], b: [n3, n4]}}
network: {latency: 0.3ms, links: [{between: [a, b], latency: 2ms}]}
faults: [{at: 1m, crash: a}]
