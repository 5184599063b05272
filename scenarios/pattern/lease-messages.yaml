scenario: "Claim: a lease needs O(n) messages"
about: |
  Claim: Lease-based election takes O(n) messages.

  Source: common comparisons of algorithms; client-go's defaults for the timing

  Verdict: Wrong. An election takes about four messages. Only the steady traffic is O(n), because all candidates poll the lease.

  Seeds: 1..12

  Metrics: messages_per_second messages_per_election

  A takeover needs one read and one write with their answers. Each candidate also
  reads the lease every 2 to 4.4 s, which makes 0.6 to 0.7 messages per second.
duration: 1h
settle: 1m
seed: 1

cluster: {nodes: 3}
algorithm: lease
network: {latency: "uniform(1ms, 5ms)"}
faults:
  - {every: 100s..140s, for: 40s, crash: leader}

variants:
  - {name: 3 candidates, set: {cluster.nodes: 3, expect: [safety_violations == 0, messages_per_second < 2.5, messages_per_election < 5.5]}}
  - {name: 9 candidates, set: {cluster.nodes: 9, expect: [safety_violations == 0, messages_per_second > 5, messages_per_second < 7, messages_per_election < 5.5]}}
  - {name: 27 candidates, set: {cluster.nodes: 27, expect: [safety_violations == 0, messages_per_second > 15, messages_per_second < 20, messages_per_election < 7]}}
