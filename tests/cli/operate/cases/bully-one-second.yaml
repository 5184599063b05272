# Right: keep. A detection timeout of 1 s is not too long.
duration: 1m
algorithm: bully
bully: {detection_timeout: 1s, heartbeat_interval: 200ms}
cluster: {nodes: 3}
