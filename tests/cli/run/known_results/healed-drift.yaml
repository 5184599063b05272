scenario: A healed drift leaves the liveness check on
duration: 30s
settle: 10m
cluster: {nodes: 3}
algorithm: lease
faults:
  - {at: 10s, clock_drift: n1, to: 2%}
expect: [liveness_checks > 0]
