scenario: One member loses power, and then forms a majority with a member that lags
duration: 28s
settle: 40s
cluster: {nodes: 3}
algorithm: raft
network: {latency: "uniform(15ms, 25ms)"}
disk: {sync: 1ms}
faults:
  - {at: 9s, for: 5s, isolate: n3}
  - {at: 13s, for: 1s, crash: n2}
  - {at: 13s, for: 14s, isolate: n1}
