scenario: A follower that has missed 100 writes catches up
about: After a test of hashicorp/raft.
algorithm: hashicorp_raft
cluster: {nodes: 3}
workload: {interval: 10ms, guard: quorum}
steps:
  - wait: all.leader == leader
  - {isolate: follower, as: behind}
  - wait: leader.commit_index > behind.last_index + 100
  - end: behind
  - wait: all.leader == leader and all.last_index == leader.last_index
