scenario: A partition is over in the instant of its end
duration: 60s
cluster: {nodes: 3}
algorithm: lease
lease: {release_on_cancel: true}
faults:
  - {at: 18s, for: 2s, isolate: store}
  - {at: 20s, stop: leader}
expect: [downtime.max < 7s]
