# One deployment in ten has slow disks.
duration: 8s
algorithm: raft
raft: {election_timeout: 600ms..1200ms, heartbeat_interval: 300ms}
cluster: {nodes: 3}
draw: {disk.sync: {1ms: 9, 150ms: 1}}
faults: [{at: 4s..5s, crash: leader}]
