scenario: One election on a ring, in which all nodes begin
about: |
  This scenario counts the messages of one election on a ring. Look at `election_messages`
  and `convergence_rounds`. Vary `cluster.nodes`, `cluster.priorities` and `algorithm`.

  Chang and Roberts' algorithm (`ring`) takes 3n - 1 messages with ascending ranks, and
  n(n + 3)/2 with descending ones. `hirschberg_sinclair` takes O(n log n) in any order.
duration: 5s
algorithm: ring
cluster: {nodes: 16, priorities: shuffled}
network: {latency: 1ms, topology: ring}
