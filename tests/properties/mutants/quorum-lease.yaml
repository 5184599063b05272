# Random faults within the assumptions of the quorum lease, so that nothing excuses a second leader.
algorithm: bully
bully: {require_majority: true, quorum_lease: always}
cluster: {nodes: 3}
duration: 10s
settle: 10s
chaos:
  faults: 30
  subset: true
  for: 20ms..2s
  kinds: [crash, stop, pause, partition, isolate, block, hold, loss, duplicate, latency, slow, busy, disk_stall, campaign]
draw:
  cluster.nodes: {2: 1, 3: 4, 4: 1, 5: 3, 7: 1}
  heal: {all: 3, core: 1}
  network.latency: [1ms, "uniform(1ms, 6ms)"]
  clock.drift: [0ppm, 500ppm, 24000ppm]
  disk.sync: [0s, "uniform(1ms, 3ms)"]
  bully.detection: [heartbeat, probe]
  bully.detection_timeout: [0s, 250ms, 1s]
  bully.takeover: [true, false]
  bully.handoff: [false, true]
  bully.timeouts: {fixed: 5, phi_accrual: 1}
expect: [safety_violations == 0]
