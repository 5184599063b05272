scenario: A library passes commands and the initial state on
about: The program leads when it is asked to, and adds one entry to its log then. A transfer is one message.
algorithm: raft
cluster: {nodes: 2, initial: {all: {term: 4, log: [1, 3]}}}
campaigns: manual
steps:
  - {check: followers == 2 and all.term == 4 and all.last_index == 2 and all.last_term == 3, for: 1s}
  - campaign: n1
  - check: n1.role == leader and n1.term == 5 and n1.last_index == 3
  - transfer: n2
  - {wait: all.leader == n2, within: 1s}
  - forget_leader: n1
  - check: n1.leader == none
