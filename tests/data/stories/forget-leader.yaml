scenario: A follower that has forgotten its leader grants a pre-vote
about: After a script of etcd-io/raft. With check-quorum, n2 ignores n3 as long as it knows a leader.
algorithm: raft
raft: {rules: paper, pre_vote: etcd, check_quorum: true}
cluster: {nodes: 3}
network: {latency: 1ms}
campaigns: manual
steps:
  - campaign: n1
  - wait: all.leader == n1 and all.last_index == 1
  - campaign: n3
  - {check: n1.role == leader and all.term == 1, for: 1 timeouts}
  - wait: n2 receives AppendEntries
  - wait: 5ms
  - forget_leader: n2
  - check: n2.role == follower and n2.leader == none and n2.term == 1
  - campaign: n3
  - wait: all.leader == n3 and all.term == 2
