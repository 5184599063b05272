# Lost heartbeats depose the leader in some runs.
duration: 10s
algorithm: raft
raft: {heartbeat_interval: 65ms}
cluster: {nodes: 3}
network: {loss: 10%}
