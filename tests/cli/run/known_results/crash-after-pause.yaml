scenario: A pause is over in the instant of its end
duration: 60s
cluster: {nodes: 3}
algorithm: lease
faults:
  - {at: 18s, for: 2s, pause: leader}
  - {at: 20s, crash: leader}
expect: [missed_faults == 0]
