scenario: Dynatune keeps a healthy leader
duration: 20s
runs: 10
cluster: {nodes: 5}
algorithm: raft
raft: {timeouts: dynatune}
network: {latency: 2ms}
expect: [leader_changes == 0]
