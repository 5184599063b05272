scenario: A pre-vote changes no term and no vote, also after a candidate has crashed
about: After a test of canonical/raft.
algorithm: raft
requires: [pre_vote]
cluster: {nodes: 3, initial: {all: {term: 1}}}
campaigns: manual
network: {latency: 15ms}
steps:
  - campaign: n1
  - wait: n3 receives PreVote
  - check: all.term == 1 and all.vote == none
  - wait: all.vote == n1
  - crash: n1
  - campaign: n2
  - wait: n3 receives PreVote from n2
  - check: n3.term == 2 and n3.vote == n1
  - wait: n2.role == leader
  - check: n2.term == 3 and n3.vote == n2
