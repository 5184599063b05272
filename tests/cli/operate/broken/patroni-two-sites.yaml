# Patroni in two sites; two of three etcd members are in the primary's site. That site is lost.
# The answer of an operator: no failover. Move one etcd member to a third site. failsafe_mode does not help here.
duration: 10m
system: patroni
patroni: {store: replicated}
cluster: {nodes: 2, regions: {a: [n1, s1, s2], b: [n2, s3]}}
network: {latency: 0.3ms, links: [{between: [a, b], latency: 3ms}]}
faults: [{at: 2m, crash: a}]
