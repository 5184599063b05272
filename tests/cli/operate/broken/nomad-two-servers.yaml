# Nomad with two servers "for HA".
# The answer of an operator: worse than one; any loss stops it. Add a third.
duration: 5m
system: nomad
cluster: {nodes: 2}
network: {latency: 0.2ms}
faults: [{at: 1m, for: 2m, crash: follower}]
