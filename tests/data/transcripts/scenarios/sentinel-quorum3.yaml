# Sentinel: quorum 3 of 3, master's machine dies
duration: 4m
system: redis_sentinel
redis_sentinel: {quorum: 3}
cluster: {nodes: 3, machines: {m1: [n1, s1], m2: [n2, s2], m3: [n3, s3]}}
faults: [{at: 60s, crash: m1}]
