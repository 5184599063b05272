scenario: A production library elects two leaders in one term after a failed leadership transfer
about: |
  This scenario shows a bug in dqlite's C Raft library 0.15 that elects two leaders in the
  same term. Look at `safety_violations`. The variant `raft` is correct; `libraft` violates
  vote_once and election_safety:

      conclave run scenarios/real/two-leaders-of-a-term.yaml --variant libraft --seed 1

    1. The leader n1 is isolated. It is asked to hand over to n3, but n3 does not receive the
       request. n1 steps down.
    2. n2 and n3 become candidates for the same term.
    3. A server may vote once per term (Raft paper, section 5.2). The library gives a second
       vote to the target of its transfer, although it no longer leads. So n1 votes for n2,
       and then for n3.
    4. n2 and n3 both lead, until one of them hears the other.
duration: 12s
settle: 0s
seed: 1
cluster:
  nodes: 3
  # n1 does not become a candidate, and it remembers the transfer for this time.
  overrides: {n1: {libraft.election_timeout: 3s}}
algorithm: raft
raft: {election_timeout: 1s..2s, heartbeat_interval: 100ms, pre_vote: true}
libraft: {election_timeout: 1s, heartbeat_timeout: 100ms, pre_vote: true}
network:
  latency: 4ms
  links: [{from: n3, to: n1, latency: 6ms}]
faults:
  - {at: 3s, transfer: n1}
  - {at: 4s, for: 5500ms, isolate: n1, direction: out}
  - {at: 4s, block: {from: n2, to: n3}}
  - {at: 4s, block: {from: n3, to: n2}}
  - {at: 8500ms, transfer: n3}
  - {at: 4s, for: 6s, hold: {from: [n2, n3], to: n1}} # the requests of both reach n1 together
expect:
  - safety_violations == 0
variants:
  - {name: raft, set: {algorithm: raft}}
  - {name: libraft, set: {algorithm: libraft, expect: [safety_violations > 0]}}
