scenario: A late reply does not make the lease longer
about: Gray and Cheriton 1989. The lease counts from the request, not from the reply.
algorithm: lease
requires: [store]
cluster: {nodes: 3}
steps:
  - wait: leaders == 1
  - {pick: leader, as: holder}
  - wait: holder sends
  - {hold: {from: store, to: holder}, as: late}
  - {isolate: holder, direction: out}
  - wait: leader != holder
  - end: late
  - {check: holder.role != leader, for: 1 timeouts}
