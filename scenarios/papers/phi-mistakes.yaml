scenario: "Phi accrual in a steady network: is one of 10^phi suspicions a mistake?"
about: |
  This scenario tests the claim of the phi accrual detector (Hayashibara and others, SRDS
  2004): with a threshold of 1, 2 or 3, a tenth, a hundredth or a thousandth of its suspicions
  are wrong. Count the PreVote rounds: each of them is a false suspicion.

  No server crashes, and the network does not change. Heartbeats come every 100 ms, with
  normally distributed latency. The option `min_standard_deviation` is lower than the true
  deviation, so only the estimate of the detector matters.

  A follower that suspects the leader sends PreVote requests. The others refuse, so nothing
  else happens. Choose the threshold with `--set raft.phi_threshold=2`.
duration: 20m
seed: 4

cluster:
  nodes: 3

algorithm: raft
raft:
  election_timeout: 1s..1s       # adds no randomness to the estimate
  heartbeat_interval: 100ms
  timeouts: phi_accrual
  window: 1000
  min_standard_deviation: 1ms
  pre_vote: thesis

network:
  latency: normal(50ms, 5ms)

faults:
  - {at: 0s, crash: [n1, n2]}    # n3 starts first; otherwise votes would split for ever
  - {at: 300ms, restart: crashed}

expect:
  - safety_violations == 0
