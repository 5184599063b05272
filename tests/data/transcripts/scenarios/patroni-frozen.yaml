# Patroni: primary VM frozen 45 s
duration: 4m
system: patroni
cluster: {nodes: 2}
workload: {interval: 200ms}
phases: fixed # a write arrives just when the pause ends
faults: [{at: 60s, for: 45s, pause: leader}]
