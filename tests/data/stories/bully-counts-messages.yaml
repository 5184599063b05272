scenario: The election of the textbooks takes 15 messages
about: |
  Of eight nodes, the highest crashes, and the fifth notices. n5, n6 and n7 send 3 + 2 + 1 times Election, and get 2 + 1 answers.
  Then n7 tells the six lower nodes. Other correct code sends more or fewer, so stories/bully/low-node-notices does not count.
algorithm: bully
cluster: {nodes: 8}
campaigns: manual
steps:
  - campaign: n8
  - wait: all.leader == n8
  - crash: n8
  - campaign: n5
  - wait: all.leader == n7
expect:
  - messages_per_reelection == 15
