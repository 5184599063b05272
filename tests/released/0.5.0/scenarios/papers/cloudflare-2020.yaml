scenario: "Cloudflare 2020-11-02: one broken link, and one server that comes and goes"
about: |
  This scenario runs two partial outages of an etcd cluster of three servers with etcd's
  default timing. Look at `elections` and `availability`.

    - `cut`: the link between n1 and the leader n3 fails for six minutes (Cloudflare's post of
      2020-11-27).
    - `intermittent`: a follower is isolated for 10 s of every 20 s (Jensen, Howard and
      Mortier, HAOC 2021).

  The page about partial connectivity in results/papers runs both with plain Raft, with the
  follower lease, with pre-vote, and with pre-vote and check-quorum.
duration: 420s
seed: 2020

cluster:
  nodes: 3

algorithm: raft
raft:
  election_timeout: 1s..2s
  heartbeat_interval: 100ms

network:
  latency: uniform(1ms, 3ms)

variants:
  - name: cut
    set:
      faults:
        - {at: 10s, transfer: n3}
        - {at: 20s, for: 360s, block: {from: [n1, n3], to: [n1, n3]}}
  - name: intermittent
    set:
      faults: [{every: 20s, for: 10s, isolate: follower}]

expect:
  - safety_violations == 0
