scenario: Three or five members, in two or three regions
about: >
  Where should the members of etcd run? Two regions, eu and us, are 80 ms apart. A third site is near eu, and can hold a
  tie-breaker. The variants are named after the members in each region. `conclave survive layouts` compares them; a run shows
  the loss of eu.
duration: 1m
# The variant 2+2 has an even number of members; `check` warns of it.
system: etcd
cluster: {nodes: 3, regions: {eu: [n1, n2], us: [n3]}}
network:
  latency: 1ms..2ms
  links: [{between: [us, all], latency: 38ms..42ms}, {between: [us, us], latency: 1ms..2ms}]
faults:
  - {at: 20s, for: 20s, crash: eu}
expect:
  - safety_violations == 0
variants:
  - {name: 2+1}
  - {name: 2+2, set: {cluster.nodes: 4, cluster.regions: {eu: [n1, n2], us: [n3, n4]}}}
  - {name: 3+2, set: {cluster.nodes: 5, cluster.regions: {eu: [n1, n2, n3], us: [n4, n5]}}}
  - {name: 1+1+1, set: {cluster.regions: {eu: [n1], us: [n2], third: [n3]}}}
  - {name: 2+2+1, set: {cluster.nodes: 5, cluster.regions: {eu: [n1, n2], us: [n3, n4], third: [n5]}}}
