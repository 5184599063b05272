# Every fault of Conclave 0.13.0, as `describe` shows it.
duration: 40s
cluster: {nodes: 5}
algorithm: raft
faults:
  - {at: 1s, crash: leader}
  - {at: 5s, restart: crashed}
  - {at: 21s, wipe: n2}
  - {at: 27s, stop: leader}
  - {at: 19s, for: 2s, pause: leader}
  - {at: 8s, for: 3s, partition: [[n1, n2], [n3, n4, n5]]}
  - {at: 12s, for: 3s, isolate: leader, direction: both}
  - {at: 16s, for: 2s, block: {from: n1, to: n2}}
  - {at: 18s, for: 1s, hold: {from: n1, to: n2}}
  - {at: 21s, for: 2s, loss: 30%}
  - {at: 21s, for: 2s, duplicate: 10%}
  - {at: 21s, for: 2s, latency: "uniform(100ms, 300ms)"}
  - {at: 22s, for: 2s, slow: n1, by: 10x}
  - {at: 25s, clock_jump: n2, by: -5s}
  - {at: 25s, clock_drift: n2, to: -10%}
  - {at: 26s, transfer: n3}
  - {at: 26s, forget_leader: n3}
  - {at: 10s, load: leader, to: 90%}
  - {at: 23s, for: 2s, disk_stall: n1}
  - {at: 28s, rolling_restart: all, for: 3s, pause_between: 5s}
  - {at: 1s, kill: leader}
  - {at: 20s, for: 5s, unhealthy: leader}
  - {at: 30s, add_member: n4}
  - {at: 35s, promote_member: n4}
  - {at: 38s, remove_member: n1}
  - {at: 27s, campaign: n2}
  - {at: 20s, for: 5s, busy: leader, delay: 300ms}
  - {at: 20s, for: 5s, hang: leader}
