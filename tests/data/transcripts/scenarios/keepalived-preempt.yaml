# keepalived: master with preemption reboots every 2 min
duration: 10m
system: keepalived
cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}
faults: [{every: 2m, for: 30s, crash: n1}]
settle: 10s
