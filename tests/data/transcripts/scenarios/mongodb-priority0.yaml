# MongoDB: both secondaries priority 0, primary dies
duration: 3m
system: mongodb
cluster: {nodes: 3, priorities: {n2: 0, n3: 0}}
faults: [{at: 60s, crash: n1}]
