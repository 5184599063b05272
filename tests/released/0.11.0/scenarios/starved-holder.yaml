scenario: Each new lease holder starves its own renewals while it fills its caches
about: |
  A Kubernetes controller needs two minutes to fill its caches after it wins the lease. Meanwhile
  it is so busy that it handles the answers to its renewals late. So it often loses the lease before
  it has done any work, and its successor begins again: an election storm that sustains itself.
  The times are examples. `conclave tune starved-holder` finds deadlines that end the storm.
duration: 1h
seed: 1

system: kubernetes
cluster: {nodes: 2}
workload: {interval: 1s, warm_up: 2m}

faults:
  - {when: any leads, for: 2m, while_leading: true, busy: it, delay: "lognormal(3s, 0.8)"}

expect:
  - split_brain == 0
