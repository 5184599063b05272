scenario: "Raft dissertation, chapter 9: how long an election takes with split votes"
about: |
  This scenario tests a formula of Ongaro's dissertation (section 9.3) for the time without a
  leader. Look at `downtime`.

  The leader crashes at a random instant within its heartbeat interval. s servers remain, with
  election timeouts of 100 to 200 ms and a constant latency. The expected time is 1/(1 - p) (1
  + 1/(s+1) + l) + l - 1/4. Its unit is the width of the timeout range. l is the latency, and
  p is the dissertation's probability of a split vote.

  The variant `N-S` has N servers, and S of them remain. If the range is ten times the
  latency, the formula is exact to a few per cent. With a smaller range it is less exact,
  because a term after a split vote does not begin like the first term.
duration: 20s
seed: 94

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 100ms..200ms
  heartbeat_interval: 50ms
  replication: false

network:
  latency: 10ms

faults:
  - {at: 3s..4s, crash: leader}

variants:
  - {name: "3-2", set: {cluster.nodes: 3}}
  - {name: "5-4", set: {cluster.nodes: 5}}
  - {name: "5-3", set: {cluster.nodes: 5, faults: [{at: 2s, crash: follower}, {at: 3s..4s, crash: leader}]}}
  - {name: "7-6", set: {cluster.nodes: 7}}
  - name: "7-4"
    set: {cluster.nodes: 7, faults: [{at: 2s, crash: follower}, {at: 2s, crash: follower}, {at: 3s..4s, crash: leader}]}
  - {name: "9-8", set: {cluster.nodes: 9}}
  - name: "9-5"
    set:
      cluster.nodes: 9
      faults:
        - {at: 2s, crash: follower}
        - {at: 2s, crash: follower}
        - {at: 2s, crash: follower}
        - {at: 3s..4s, crash: leader}

expect:
  - safety_violations == 0
