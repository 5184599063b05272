scenario: hashicorp/raft elects two leaders in one term after a late vote
about: |
  This scenario shows a race in hashicorp/raft 1.7.3 and 1.8.0, with the library's default
  timeouts. Look at `safety_violations`. By default, the scenario runs our model, which has no such
  race. For the library, build the example hashicorp_raft (analysis/manual/program-protocol.md):

      conclave why scenarios/real/hashicorp-two-leaders.yaml --program ./hashicorp_raft --seed 1 --violation 1

    1. n2 becomes a candidate of term 2. n3 votes for it, but the vote is delayed by 1.2 s.
    2. n1 wins term 3 with the vote of n3. Its first messages to n2 are lost.
    3. A heartbeat of n1 reaches n2. The library handles heartbeats outside its main loop. So n2
       becomes a follower of term 3, while its main loop still waits for the votes of term 2.
    4. The vote of term 2 arrives. The main loop counts it, and n2 leads term 3 as well as n1.

  The faults are timed to the millisecond. Others reported the cause first, in the library's
  issue 695. results/bugs.md has more.
duration: 4s
settle: 0s
seed: 1
cluster: {nodes: 3}
algorithm: hashicorp_raft
network: {latency: 1ms}
disk: {sync: 1ms}
faults:
  # The pauses and restarts decide when the random timeouts end: n2's at 2.01 s, n1's at 3.03 s.
  - {at: 500ms, for: 1510ms, pause: n2}
  - {at: 500ms, for: 520ms, crash: [n1, n3]}
  - {at: 2020ms, for: 1010ms, pause: n1}
  # These two begin between n2's pre-vote and its vote.
  - {at: 2014ms, for: 1211ms, hold: {from: n3, to: n2}}
  - {at: 2014ms, for: 1086ms, block: {from: n1, to: n2}}
expect:
  - safety_violations == 0
