scenario: "Cloudflare 2020-11-02: one link of three is broken"
about: |
  This scenario repeats an outage at Cloudflare: in an etcd cluster of three servers, one link
  fails for six minutes. Look at `elections` and `availability`.

  The link between n1 and the leader n3 fails. The other two links work. n1 no longer hears
  the leader and starts an election. The higher term of n1 deposes n3, although n2 still heard
  n3. The leadership changes until n2 wins, because n2 reaches both other servers.

    - `plain`: this takes one to seven elections, depending on the seed. In the real incident
      the elections went on for six minutes. Here they end sooner for two reasons: the old log
      of n1 keeps n1 from winning, and n2 may become a candidate at any time. Cloudflare's
      post does not say why n2 did not win.
      With etcd's own rules (`--set raft.rules=etcd`) there are at most two elections, as with
      etcd's library.
    - `lease only`: n2 ignores the requests of n1 while n2 hears the leader. There is no
      election until the link is repaired, and one afterwards.
    - `pre-vote + check-quorum`: n1 asks before it raises its term, and n2 refuses. There is
      no election.

  Sources: Cloudflare's post of 2020-11-27; Jensen and others, HAOC 2021.
duration: 420s
settle: 20s
seed: 2020

cluster:
  nodes: 3

algorithm: raft
raft:
  election_timeout: 1s..2s
  heartbeat_interval: 100ms

network:
  latency: uniform(1ms, 3ms)

faults:
  - {at: 10s, transfer: n3}
  - {at: 20s, for: 360s, block: {from: n1, to: n3}}
  - {at: 20s, for: 360s, block: {from: n3, to: n1}}

variants:
  - {name: plain, set: {raft.pre_vote: false}}
  - {name: lease only, set: {raft.follower_lease: true}}
  - {name: pre-vote + check-quorum, set: {raft.pre_vote: true, raft.check_quorum: true}}

expect:
  - safety_violations == 0
  - sometimes: elections >= 2
  - sometimes: elections == 0
  - sometimes: split_votes > 100
