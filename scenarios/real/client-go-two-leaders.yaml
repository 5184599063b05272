scenario: "client-go: two leaders after one lost answer and a partition"
about: |
  client-go's defaults allow split brain without a pause or clock drift. Look at
  `leader_overlap_time`: most seeds have two leaders, for up to 2 s.

  The answer to one renewal is lost. The holder repeats the write 5 s later, with the same renew
  time, so the others count their 15 s from the first write. The holder is then isolated, and
  stops 5 + 2 + 10 s after that write.

  By default, the scenario runs the model. For the library, build the example client_go
  (analysis/manual/program-protocol.md), and add `--program ./client_go`.
duration: 45s
settle: 0s
cluster: {nodes: 9}
algorithm: lease
network: {transport: datagram, latency: "uniform(1ms, 3ms)"}
faults:
  - {at: 9s, for: 2s, isolate: leader, direction: in}
  - {at: 16s, isolate: leader}
expect:
  - leader_overlap_time < 2100ms
