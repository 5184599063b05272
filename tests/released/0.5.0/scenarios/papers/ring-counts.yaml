scenario: "Chang and Roberts: the number of messages of a ring election"
about: |
  This scenario counts the messages of a ring election in which all servers start at once
  (Chang and Roberts, CACM 22(5), 1979). Look at the number of Election messages.

  The order of the servers' numbers in the ring decides how far each number travels. On
  average over all orders there are n H_n Election messages (H_n is the n-th harmonic number).
  The worst order needs n(n+1)/2, and the best order 2n-1. Another n messages announce the
  winner.

  Choose the order with `cluster.priorities`.
duration: 1s
seed: 1

cluster:
  nodes: 3
  priorities: {n1: 1, n2: 2, n3: 3}

algorithm: ring

network:
  latency: 5ms

expect:
  - safety_violations == 0
