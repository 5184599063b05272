scenario: "Claim: Raft needs O(n²) messages for an election"
about: |
  Claim: A Raft election takes O(n²) messages.

  Source: common comparisons of algorithms; Ongaro and Ousterhout 2014, figure 2, for the messages

  Verdict: Wrong. A single candidate needs O(n) messages. Only concurrent candidates need more.

  Seeds: 1..12

  Metrics: messages_per_election split_votes

  If the timeout range is much wider than the latency, there is one candidate. It asks n-1
  servers, and the n-2 survivors answer, which makes 2n-3 messages. The means are slightly higher,
  because all servers answer in the first election, and a few elections have a second candidate.
  With 150 to 155 ms, nearly all servers become candidates several times, and the count nears n².
duration: 30m
settle: 10s
seed: 1

cluster: {nodes: 5}
algorithm: raft
raft: {election_timeout: 200ms..4s, heartbeat_interval: 75ms}
network: {latency: "uniform(1ms, 2ms)"}
faults:
  - {every: 25s..30s, for: 10s, crash: leader}

variants:
  - {name: 3 servers, set: {cluster.nodes: 3, expect: [safety_violations == 0, messages_per_election >= 3, messages_per_election < 3.3]}}
  - {name: 5 servers, set: {cluster.nodes: 5, expect: [safety_violations == 0, messages_per_election >= 7, messages_per_election < 7.7]}}
  - {name: 7 servers, set: {cluster.nodes: 7, expect: [safety_violations == 0, messages_per_election >= 11, messages_per_election < 12]}}
  - {name: 9 servers, set: {cluster.nodes: 9, expect: [safety_violations == 0, messages_per_election >= 15, messages_per_election < 16.5]}}
  - name: 9 servers, timeouts of 150-155 ms
    set: {cluster.nodes: 9, raft.election_timeout: 150ms..155ms, expect: [safety_violations == 0, messages_per_election > 50]}
