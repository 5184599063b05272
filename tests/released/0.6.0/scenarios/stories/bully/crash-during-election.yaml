scenario: An election ends although its winner crashes
about: Garcia-Molina 1982. n3 crashes as a candidate, before the others hear that it leads.
algorithm: bully
requires: [highest_leads]
cluster: {nodes: 4}
steps:
  - wait: all.leader == n4
  - wait: 1 timeouts
  - crash: n4
  - wait: n3.role == candidate
  - crash: n3
  - wait: all.leader == n2
