scenario: "Raft dissertation, chapter 9: the first timeout, and how often votes split"
about: |
  This scenario tests two formulas of Ongaro's dissertation with the first election of a
  cluster. Look at the start of the first election and at `split_votes`.

  All timers start together and run for 100 to 200 ms.

    - Section 9.1 gives the time at which the earliest of s timers ends.
    - Section 9.2 gives the probability of a split vote. Votes split when too many servers
      time out within one latency of the first.

  The variant `N-F` has N servers, and F of them have crashed before the start. Change the
  latency with `--set network.latency=…`.
duration: 400ms
seed: 9

cluster:
  nodes: 5

algorithm: raft
raft:
  election_timeout: 100ms..200ms
  heartbeat_interval: 50ms
  replication: false

network:
  latency: 10ms

variants:
  - {name: "3-0", set: {cluster.nodes: 3}}
  - {name: "3-1", set: {cluster.nodes: 3, faults: [{at: 0s, crash: [n3]}]}}
  - {name: "5-0", set: {cluster.nodes: 5}}
  - {name: "5-1", set: {cluster.nodes: 5, faults: [{at: 0s, crash: [n5]}]}}
  - {name: "5-2", set: {cluster.nodes: 5, faults: [{at: 0s, crash: [n4, n5]}]}}
  - {name: "7-0", set: {cluster.nodes: 7}}
  - {name: "7-1", set: {cluster.nodes: 7, faults: [{at: 0s, crash: [n7]}]}}
  - {name: "7-2", set: {cluster.nodes: 7, faults: [{at: 0s, crash: [n6, n7]}]}}
  - {name: "7-3", set: {cluster.nodes: 7, faults: [{at: 0s, crash: [n5, n6, n7]}]}}
  - {name: "9-0", set: {cluster.nodes: 9}}
  - {name: "9-1", set: {cluster.nodes: 9, faults: [{at: 0s, crash: [n9]}]}}
  - {name: "9-2", set: {cluster.nodes: 9, faults: [{at: 0s, crash: [n8, n9]}]}}
  - {name: "9-3", set: {cluster.nodes: 9, faults: [{at: 0s, crash: [n7, n8, n9]}]}}
  - {name: "9-4", set: {cluster.nodes: 9, faults: [{at: 0s, crash: [n6, n7, n8, n9]}]}}

expect:
  - safety_violations == 0
  - sometimes: availability == 0%
