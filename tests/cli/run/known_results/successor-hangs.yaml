scenario: The successor hangs as soon as it leads
system: curator
cluster: {nodes: 2}
duration: 10m
workload: {interval: 1s}
faults:
  - {when: n2 leads, while_leading: true, hang: it}
  - {at: 60s..70s, for: 2m, kill: n1}
expect: [leader_changes == 1, stays_down == 1]
