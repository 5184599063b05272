# Curator LeaderLatch, session 5 s, JVM pauses of 8 s; the leader writes to a database.
# The answer of an operator: session expires, old leader wakes and writes. Longer session (15 s or more) AND fence the writes.
duration: 30m
system: curator
curator: {sessionTimeoutMs: 5000}
cluster: {nodes: 2}
network: {latency: 0.3ms}
workload: {interval: 200ms, duration: 50ms}
faults: [{every: 3m, for: 8s, pause: leader}]
