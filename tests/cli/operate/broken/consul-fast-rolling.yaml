# Three Consul servers restart. Each is down for 40 s, and the next one stops after 20 s.
# The answer of an operator: two servers down at once loses quorum. Fix the procedure (serial: 1, wait for health). No setting helps.
duration: 5m
system: consul
consul: {raft_multiplier: 1}
cluster: {nodes: 3}
network: {transport: tcp, latency: 0.3ms}
faults:
  - {at: 60s, for: 40s, stop: n1}
  - {at: 80s, for: 40s, stop: n2}
  - {at: 100s, for: 40s, stop: n3}
