scenario: Drift excuses Bully's liveness
duration: 10s
settle: 60s
seed: 16
cluster: {nodes: 3}
algorithm: bully
clock: {drift: 5%}
expect: [leader_changes == 0, safety_violations == 0]
