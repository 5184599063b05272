# The store stands still for longer than the defaults of Patroni and Kubernetes allow.
duration: 30m
settle: 2m
cluster: {nodes: 3}
system: patroni
network: {latency: 1ms}
faults:
  - {every: 4m..6m, for: 12s..19s, pause: s1}
  - {at: 100s, for: 90s, crash: leader}
