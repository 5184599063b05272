scenario: "Adaptive timeouts: detection time and needless elections"
about: |
  This scenario tests two methods that learn the election timeout from the network: phi
  accrual (Hayashibara and others, SRDS 2004) and Dynatune (Shiozaki and Nakamura, arXiv
  2507.15154). Look at `detection_time` and `spurious_elections`.

  The scenario itself uses etcd's fixed range of 1 to 2 s. Choose a method with `--set
  raft.timeouts=phi_accrual` or `--set raft.timeouts=dynatune`.

    - `crashes`: the leader crashes twice per minute. The latency is 50 ms with a standard
      deviation of 5 ms.
    - `wobble`: no server crashes. Twice per minute the latency is three times as long, for 3
      s. Each deposed leader was healthy.
duration: 10m
seed: 8

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 1s..2s
  heartbeat_interval: 100ms

network:
  latency: normal(50ms, 5ms)

variants:
  - {name: crashes, set: {faults: [{every: 28s..32s, for: 8s, crash: leader}]}}
  - {name: wobble, set: {faults: [{every: 28s..32s, for: 3s, latency: "normal(150ms, 15ms)"}]}}

expect:
  - safety_violations == 0
