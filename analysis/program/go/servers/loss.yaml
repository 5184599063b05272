scenario: Heavy loss on all links
duration: 120s
cluster: {nodes: 3}
algorithm: raft
network: {latency: "uniform(1ms, 10ms)", loss: 35%}
disk: {sync: 1ms}
