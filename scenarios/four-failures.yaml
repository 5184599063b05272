scenario: Raft, Bully and a lease under four failures
about: |
  How does each algorithm handle the loss of its leader? The failures begin at about the same time,
  so use `--each-fault`, which runs each one alone:

      conclave sweep four-failures --vary algorithm=raft,bully,lease --each-fault
      conclave plot four-failures.db -o four-failures.svg

  All algorithms have the same timeout, and each seed draws Bully's ranks. Raft needs a majority
  for each write; the other two have no such guard. Try `--set workload.guard=fencing`.
duration: 60s
cluster: {nodes: 5, priorities: shuffled}
network: {transport: tcp, latency: 1ms..5ms}
algorithm: raft
failure_timeout: 1s   # the same for all three
faults:               # long enough to be failures, and no stalls
  - {name: leader crashes, at: 20s..25s, for: 15s, crash: leader}
  - {name: leader is isolated, at: 20s..25s, for: 15s, isolate: leader}
  - {name: leader pauses, at: 20s..25s, for: 15s, pause: leader}
  - {name: most nodes crash, at: 20s..25s, for: 15s, crash: [leader, majority]}
