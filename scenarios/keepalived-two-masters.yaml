scenario: "keepalived: an address on two machines"
about: |
  This scenario shows when two routers have the address that keepalived (VRRP) manages. Look at
  `leader_overlap_time` and `failover_time`.

  The address belongs to the machine, not to the process. So it stays where it is if keepalived
  dies or freezes, and the machine keeps answering for it. A backup hears no advertisements and
  takes the address, too.

    - `killed`: two machines have the address until keepalived starts again.
    - `frozen`: the old master has not stepped down either. When it wakes up, it hears the
      new master. If its own priority is higher, it takes the address back at once, even without
      preempt.
    - `cut off`: the same happens on both sides of a partition.
    - `stopped`: a master that shuts down releases the address and announces it. The next router
      waits only for its skew, less than 1 s, and there are never two.
    - `a fifth lost`: the network loses 20 % of all messages. Three advertisements in a row are
      lost about 20 times per hour, and each time a second master appears for a moment.
duration: 10m
settle: 1m
seed: 1

cluster:
  nodes: 2
  priorities: {n1: 150, n2: 100}

# `check` warns of it: with a fifth of the messages lost, the master often changes. That is the point.
system: keepalived

network:
  latency: uniform(100us, 300us)

workload:
  interval: 1s
  guard: none

faults:
  - {every: 60s..61s, for: 20s, kill: leader}

variants:
  - name: killed
    set: {expect: [safety_violations == 0, leader_overlap_time > 2m, failover_time.max < 4s]}
  - name: frozen
    set:
      faults: [{every: 60s..61s, for: 20s, pause: leader}]
      expect: [safety_violations == 0, leader_overlap_time > 2m, failover_time.max < 4s]
  - name: cut off
    set:
      faults: [{every: 60s..61s, for: 20s, isolate: leader}]
      expect: [safety_violations == 0, leader_overlap_time > 2m, failover_time.max < 4s]
  - name: stopped
    set:
      faults: [{every: 60s..61s, for: 20s, stop: leader}]
      expect: [safety_violations == 0, leader_overlap_time < 10ms, failover_time.max < 1s]
  - name: a fifth lost
    set:
      duration: 10h
      network.loss: 20%
      faults: []
      expect: [safety_violations == 0, false_failovers > 100]

expect:
  - safety_violations == 0
