scenario: "Bully: the exact number of messages in the best and the worst election"
about: |
  This scenario counts the messages of Bully's best and worst election. Look at
  `messages_per_election` and `election_time`.

  The coordinator is the highest of n servers. It crashes, and exactly one server detects the
  crash. The detection timeout of the others is one minute.

    - `best`: the next highest server detects the crash. It sends 1 ELECTION message to the
      crashed server and n-2 COORDINATOR messages. The total is n-1.
    - `worst`: the lowest server detects the crash. Each server asks every higher server. This
      takes n(n-1)/2 ELECTION, (n-1)(n-2)/2 ANSWER and n-2 COORDINATOR messages.

  With a constant latency d, all servers follow the new coordinator after 3 d (best) or 4 d
  (worst), for every n. The algorithm is by Garcia-Molina (1982). The counts are derived from
  it.
duration: 20s
seed: 1

cluster:
  nodes: 5

algorithm: bully
bully:
  message_delay: 5ms
  processing_delay: 1us
  heartbeat_interval: 100ms

network:
  latency: 5ms

faults:
  - {at: 10s, crash: leader}

variants:
  - name: 3 best
    set:
      cluster.nodes: 3
      cluster.overrides:
        n1: {bully.detection_timeout: 60s}
  - name: 3 worst
    set:
      cluster.nodes: 3
      cluster.overrides:
        n2: {bully.detection_timeout: 60s}
  - name: 5 best
    set:
      cluster.nodes: 5
      cluster.overrides:
        n1: {bully.detection_timeout: 60s}
        n2: {bully.detection_timeout: 60s}
        n3: {bully.detection_timeout: 60s}
  - name: 5 worst
    set:
      cluster.nodes: 5
      cluster.overrides:
        n2: {bully.detection_timeout: 60s}
        n3: {bully.detection_timeout: 60s}
        n4: {bully.detection_timeout: 60s}
  - name: 7 best
    set:
      cluster.nodes: 7
      cluster.overrides:
        n1: {bully.detection_timeout: 60s}
        n2: {bully.detection_timeout: 60s}
        n3: {bully.detection_timeout: 60s}
        n4: {bully.detection_timeout: 60s}
        n5: {bully.detection_timeout: 60s}
  - name: 7 worst
    set:
      cluster.nodes: 7
      cluster.overrides:
        n2: {bully.detection_timeout: 60s}
        n3: {bully.detection_timeout: 60s}
        n4: {bully.detection_timeout: 60s}
        n5: {bully.detection_timeout: 60s}
        n6: {bully.detection_timeout: 60s}
  - name: 9 best
    set:
      cluster.nodes: 9
      cluster.overrides:
        n1: {bully.detection_timeout: 60s}
        n2: {bully.detection_timeout: 60s}
        n3: {bully.detection_timeout: 60s}
        n4: {bully.detection_timeout: 60s}
        n5: {bully.detection_timeout: 60s}
        n6: {bully.detection_timeout: 60s}
        n7: {bully.detection_timeout: 60s}
  - name: 9 worst
    set:
      cluster.nodes: 9
      cluster.overrides:
        n2: {bully.detection_timeout: 60s}
        n3: {bully.detection_timeout: 60s}
        n4: {bully.detection_timeout: 60s}
        n5: {bully.detection_timeout: 60s}
        n6: {bully.detection_timeout: 60s}
        n7: {bully.detection_timeout: 60s}
        n8: {bully.detection_timeout: 60s}

expect:
  - safety_violations == 0
