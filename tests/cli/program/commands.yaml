scenario: A library passes commands, writes and the initial state on
about: >
  The program leads when it is asked to, and adds one entry to its log then. It commits each write at once, up to index 4, and
  refuses more. A transfer is one message.
algorithm: raft
cluster: {nodes: 2, initial: {all: {term: 4, vote: n2, log: [1, 3]}}}
campaigns: manual
steps:
  - {check: followers == 2 and all.term == 4 and all.vote == n2 and all.last_index == 2 and all.last_term == 3, for: 1s}
  - campaign: n1
  - check: n1.role == leader and n1.term == 5 and n1.last_index == 3
  - transfer: n2
  - {wait: all.leader == n2, within: 1s}
  - forget_leader: n1
  - check: n1.leader == none
  - write: n2
  - {wait: n2.last_index == 4 and n2.commit_index == 4, within: 1s}
  - wait: 1s
  - write: n2
  - wait: 1s
expect:
  - client_availability == 50%
