scenario: Pre-vote with check-quorum
about: After a script of etcd-io/raft. A pre-candidate no longer protects its leader.
algorithm: raft
raft: {rules: etcd}
requires: [pre_vote, check_quorum]
cluster: {nodes: 3}
campaigns: manual
network: {latency: 1ms}
steps:
  - campaign: n1
  - wait: all.leader == n1 and all.commit_index == n1.last_index
  - wait: n2 receives from n1
  - campaign: n2
  - {check: n1.role == leader and n2.role == pre_candidate, for: 10ms}
  - campaign: n3
  - wait: all.leader == n3
  - check: n3.term == n1.term and n3.term == 2
