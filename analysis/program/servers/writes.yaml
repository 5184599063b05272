# For all server files with a client: does the cluster keep the writes that it has acknowledged?
duration: 40s
settle: 60s
cluster: {nodes: 3}
algorithm: raft # --program takes its place
network: {latency: "uniform(1ms, 3ms)"}
disk: {sync: 1ms}
expect: [lost_writes == 0, unread_writes == 0]
variants:
  - name: cut
    set: {faults: [{at: 20s..22s, for: 15s, isolate: leader}]}
  - name: power
    set: {faults: [{at: 20s..22s, for: 2s, crash: all}]}
  - name: random
    set: {chaos: {faults: 8, for: 1s..15s, kinds: [crash, kill, stop, pause, partition, isolate]}}
