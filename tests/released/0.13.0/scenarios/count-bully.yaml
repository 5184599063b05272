scenario: Bully's best and worst case
about: |
  This scenario counts the messages of one Bully election after the highest node has crashed.
  Look at `election_messages`, and vary `cluster.nodes`.

    - `best case`: the highest running node begins. It takes n - 1 messages.
    - `worst case`: the lowest node begins, and every node above it holds its own election.
      That takes n² - n - 1 messages.

  Both counts include the messages to the crashed node.
duration: 1s
algorithm: bully
cluster: {nodes: 8}
network: {latency: 1ms}
campaigns: manual

faults:
  - {at: 0s, crash: highest}
  - {at: 1ms, campaign: lowest}

variants:
  - {name: best case, set: {faults.1.campaign: highest}}
  - {name: worst case, set: {faults.1.campaign: lowest}}
