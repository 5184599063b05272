scenario: "Three regions: hierarchical elections against one flat Raft cluster"
about: |
  This scenario compares one flat Raft cluster with a hierarchy of elections. Look at
  `wide_area_messages_per_second` and `downtime`. The hierarchy sends a third of the messages
  between regions, but a crashed leader is replaced later.

  Nine servers are in three regions, 40 to 110 ms apart. In the flat cluster, the leader sends
  heartbeats to every server in every region. In the hierarchy, each region elects a regional
  leader. The regional leaders elect the global leader with the votes of their members.

  Three faults follow each other: at 10 s the whole region of the leader crashes, at 40 s a
  partition isolates the region of the leader, and at 65 s only the leader crashes. With these
  faults, the flat cluster sends 77 messages per second between regions, and the hierarchy
  sends 26 (means over 30 seeds).

  Without faults, the messages per second are:

                           between regions   in total
      flat raft                   80            107
      flat, 15 servers           133
      hierarchical                27            267
      hierarchical, 15            27

  The hierarchy sends more messages inside the regions, because a regional leader sends a
  heartbeat every 50 ms.

  One election costs the following messages between regions (without heartbeats) and this
  downtime (means over 30 seeds):

                           the leader crashes           its region crashes
                           between regions   downtime   between regions   downtime
      flat raft                   57          0.74 s           68          1.28 s
      hierarchical                16          1.09 s           20          1.50 s
      voting regions              15          1.03 s           18          1.42 s
      regional raft               15          1.04 s           18          1.42 s
      regional bully              11          0.90 s           16          1.25 s
      regional views              14          1.04 s           12          1.10 s
      regional ballots            13          0.92 s           15          1.24 s
      regional standby            19          1.18 s           20          1.45 s
      flat, 15 servers           109          0.71 s          201          1.67 s
      hierarchical, 15            17          1.00 s           20          1.31 s

  After a crash of one leader, the flat cluster is faster. Eight servers wait there, and the
  shortest of their eight timeouts starts the election. In the hierarchy only three servers
  wait. If a region of the flat cluster with 15 servers crashes, many servers become
  candidates at the same time. Their votes split, and the flat cluster is slower.

  Each region may use another algorithm for its own election, if that algorithm needs no
  external service. The variants `regional …` show five of them. All of them send 27 messages
  per second between regions. In total, they send 507 (`regional raft`), 387 (`regional bully`
  and `regional views`), 627 (`regional ballots`) or 667 (`regional standby`) messages per
  second.

  `voting regions` needs a majority in a majority of regions (Kumar 1991; ZooKeeper's
  hierarchical quorums). Four of nine votes can be enough. The variants `thin` show the
  disadvantage. Five of nine servers are alive: all three in eu, and one in each other region.
  The default has a leader, because five of nine is a majority. `thin, voting regions` has no
  leader, because only one region has a majority.
duration: 90s
settle: 10s
seed: 1

cluster:
  nodes: 9
  regions: {eu: [n1, n2, n3], us: [n4, n5, n6], ap: [n7, n8, n9]}

algorithm: hierarchical
hierarchical:
  regional_election_timeout: 150ms..300ms
  regional_heartbeat_interval: 50ms
  global_election_timeout: 500ms..1s
  global_heartbeat_interval: 150ms
raft:
  election_timeout: 500ms..1s
  heartbeat_interval: 150ms
  pre_vote: true
  check_quorum: true
  replication: false       # only heartbeats, as in the hierarchy

network:
  latency: uniform(500us, 1ms)
  links:
    - {between: [eu, us], latency: "lognormal(40ms, 0.1)"}
    - {between: [us, ap], latency: "lognormal(80ms, 0.1)"}
    - {between: [eu, ap], latency: "lognormal(110ms, 0.1)"}

workload:
  interval: 100ms
  guard: fencing

faults:
  - {at: 5s, transfer: n1}
  - {at: 10s, for: 15s, crash: eu}          # the leader and its whole region
  - {at: 35s, transfer: n4}
  - {at: 40s, for: 15s, partition: [us, [eu, ap]]}
  - {at: 65s, for: 10s, crash: leader}

variants:
  - name: flat raft
    set:
      algorithm: raft
      expect: [safety_violations == 0, wide_area_messages_per_second > 75/s]
  - {name: hierarchical}
  - {name: voting regions, set: {hierarchical.regional_election: majority, hierarchical.quorum: regions}}

  - name: regional raft
    set:
      hierarchical.regional_election: {raft: {election_timeout: 150ms..300ms, heartbeat_interval: 50ms, replication: false}}
      expect: [safety_violations == 0, elections >= 3, availability >= 88%, wide_area_messages_per_second < 27/s]
  - name: regional bully
    set:
      hierarchical.regional_election: {bully: {heartbeat_interval: 50ms, detection_timeout: 225ms}}
      expect: [safety_violations == 0, elections >= 3, availability >= 88%, wide_area_messages_per_second < 27/s]
  - name: regional views
    set:
      hierarchical.regional_election: {viewstamped_replication: {view_change_timeout: 225ms, commit_interval: 50ms}}
      expect: [safety_violations == 0, elections >= 3, availability >= 88%, wide_area_messages_per_second < 27/s]
  - name: regional ballots
    set:
      hierarchical.regional_election: {ballot_leader_election: {heartbeat_delay: 100ms}}
      expect: [safety_violations == 0, elections >= 3, availability >= 88%, wide_area_messages_per_second < 27/s]
  - name: regional standby
    set:
      hierarchical.regional_election: {health_check: {check_interval: 75ms}}
      expect: [safety_violations == 0, elections >= 3, availability >= 88%, wide_area_messages_per_second < 27/s]

  - name: thin
    set: {faults: [{at: 10s, for: 60s, crash: [n5, n6, n8, n9]}]}
  - name: thin, voting regions
    set:
      hierarchical.regional_election: majority
      hierarchical.quorum: regions
      faults: [{at: 10s, for: 60s, crash: [n5, n6, n8, n9]}]

expect:
  - safety_violations == 0
  - wide_area_messages_per_second < 35/s     # the flat cluster has more than 75
