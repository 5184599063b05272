scenario: Equal timeouts
about: "The leader crashes, and later the leader is isolated. `results/make-equal-timeouts` runs this for three algorithms."
algorithm: raft
failure_timeout: 5s
cluster: {nodes: 5, priorities: shuffled}
network: {transport: tcp, latency: 1ms..5ms}
workload: {guard: none}
raft: {pre_vote: true, check_quorum: true}
bully: {takeover: false}
duration: 10m
faults:
  - {at: 100s..140s, wait_for_leader: true, for: 40s, crash: leader}
  - {at: 340s..380s, wait_for_leader: true, for: 50s, isolate: leader}
