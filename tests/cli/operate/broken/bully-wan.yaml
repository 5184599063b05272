# Bully with T_m 10 ms over links of 60-80 ms.
# The answer of an operator: message_delay is below the real delay, so several declare themselves. Raise message_delay to 80 ms or more.
duration: 2m
algorithm: bully
bully: {message_delay: 10ms}
cluster: {nodes: 5}
network: {latency: 60ms..80ms}
faults: [{at: 1m, for: 20s, crash: leader}]
