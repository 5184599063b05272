scenario: A leader hangs but keeps its role, until its watchdog kills it
about: |
  Every 15 minutes, the leader's work hangs. It still sends heartbeats, so no algorithm replaces it.
  Only the watchdog does, which kills a leader whose writes have not succeeded for a minute.
  A new leader needs about 40 s to warm up, so a much shorter watchdog kills healthy leaders:

      conclave run hung-leader --set workload.watchdog=20s
duration: 1h
seed: 1

algorithm: raft
failure_timeout: 5s
cluster: {nodes: 3}
workload: {interval: 1s, warm_up: "lognormal(40s, 0.5)", watchdog: 60s}

faults:
  - {every: 15m, hang: leader}

expect:
  - split_brain == 0
