# Somebody set KRaft's fetch timeout to 400 ms "for faster failover". No faults.
# The answer of an operator: below the 500 ms fetch wait: constant elections. Back to 2000.
duration: 5m
system: kafka 3.7
kafka: {controller.quorum.fetch.timeout.ms: 400}
cluster: {nodes: 3}
network: {transport: tcp, latency: 0.3ms}
