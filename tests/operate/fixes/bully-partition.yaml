duration: 2m
algorithm: bully
bully: {detection_timeout: 1s, heartbeat_interval: 200ms}
cluster: {nodes: 5}
network: {latency: 1ms..3ms}
faults: [{at: 40s..50s, for: 5s..10s, partition: [[n1, n2, n3], [n4, n5]]}]
expect: [split_brain == 0]
