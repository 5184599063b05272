scenario: One echo election on a graph
about: |
  This scenario counts the messages of one election with the echo algorithm, which n1 begins.
  Look at `election_messages` and `convergence_rounds`, and vary `network.topology`.

  With n nodes and m edges, the wave and its echo take 2m messages, and the announcement takes
  2m - n + 1. The rounds are about three times the distance from n1 to the farthest node.
duration: 5s
algorithm: echo
cluster: {nodes: 16}
network: {latency: 1ms, topology: grid}
campaigns: manual

faults:
  - {at: 1ms, campaign: n1}
