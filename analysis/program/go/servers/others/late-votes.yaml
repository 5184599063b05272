scenario: The votes for n2 arrive after its next timeout
duration: 4s
settle: 0s
cluster: {nodes: 3}
algorithm: raft # --program takes its place
network: {latency: 2ms}
disk: {sync: 50ms}
faults: [{at: 0s, for: 550ms, crash: [n1, n3]}] # so n2 stands first
steps:
  - {wait: n2.role == candidate, within: 2s}
  - wait: 30ms
  - {hold: {from: [n1, n3], to: n2}, for: 1200ms}
  - wait: 1600ms
