# Only the longest pauses outlast the leader key. All others cause long outages.
system: patroni
patroni: {ttl: 20, loop_wait: 5, retry_timeout: 5}
cluster: {nodes: 3}
duration: 5m
workload: {interval: 1s}
faults:
  - {at: 60s..120s, for: 2s..20s, pause: leader}
