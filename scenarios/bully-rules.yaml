scenario: "Bully: the textbooks' rules and the paper's"
about: |
  This scenario compares two algorithms that both have the name Bully. Look at `election_time` and
  `leader_overlap_time`.

  In the textbooks, a server leads as soon as no higher server has answered. In the paper
  (Garcia-Molina 1982), it then calls the lower servers one at a time: first to halt them, then to
  tell them who is the coordinator, and then to give them their task. Each call takes a round trip.

    - `textbooks`: the second highest server leads after one timeout.
    - `paper`: it also makes nine calls, because three servers rank lower. Each server that
      restarts leads to another election.
    - `textbooks, paused` and `paper, paused`: the coordinator freezes for a second. Both rules
      assume that this never happens. With the paper's rules, nobody looks for a second
      coordinator, so both stay.
duration: 60s
settle: 5s
seed: 1

cluster:
  nodes: 5

algorithm: bully
bully:
  message_delay: 10ms
  heartbeat_interval: 100ms

network:
  latency: 5ms

workload:
  interval: 100ms
  guard: none

faults:
  - {at: 20s, for: 10s, crash: leader}

variants:
  - name: textbooks
    set: {expect: [safety_violations == 0, election_time.max < 40ms, downtime.max < 150ms]}
  - name: paper
    set: {bully.rules: paper, expect: [safety_violations == 0, election_time.max > 110ms, election_time.max < 150ms, downtime.max < 250ms]}
  - name: textbooks, paused
    set:
      faults: [{at: 20s, for: 1s, pause: leader}]
      expect: [safety_violations == 0, leader_overlap_time < 200ms]
  - name: paper, paused
    set:
      bully.rules: paper
      faults: [{at: 20s, for: 1s, pause: leader}]
      expect: [safety_violations == 0, leader_overlap_time > 40s]

expect:
  - safety_violations == 0
