scenario: "Claim: an election timeout of 2 to 5 round trips"
about: |
  Claim: Set the election timeout to 2 to 5 network round trips, typically 5 to 15 seconds.

  Source: common advice, compared with Ongaro 2014, section 9.3: 10 to 20 one-way latencies

  Verdict: Partly true. Two round trips are best in a steady network, but loss and jitter need more. 5 to 15 s is far more than 2 to 5 round trips.

  Seeds: 1..30

  Metrics: downtime.mean downtime.p99 split_votes spurious_elections

  A round trip takes 70 ms. A variant draws its timeouts from T to 2T, with two heartbeats per T.
    - One round trip is no faster than two. Votes split more often, and healthy leaders are
      deposed, because a voter hears the new leader only one round trip after its vote.
    - In a steady network, more than two round trips only lengthen the failover. Ongaro's
      dissertation recommends 5 to 10.
    - With 2 % loss and a long latency tail, short timeouts depose healthy leaders. More
      heartbeats per timeout help most, although they lengthen the failover slightly.
duration: 30m
settle: 10s
seed: 1

cluster: {nodes: 5}
algorithm: raft
network: {latency: "uniform(30ms, 40ms)"}
faults:
  - {every: 25s..30s, for: 10s, crash: leader}

variants:
  - name: 1 round trip
    set: {raft.election_timeout: 70ms..140ms, raft.heartbeat_interval: 35ms,
          expect: [safety_violations == 0, downtime.mean > 260ms, split_votes > 100, spurious_elections > 5],
          objectives: [downtime.mean > 280ms]}
  - name: 2 round trips
    set: {raft.election_timeout: 140ms..280ms, raft.heartbeat_interval: 70ms,
          expect: [safety_violations == 0, downtime.mean > 280ms, downtime.mean < 370ms, split_votes < 60, spurious_elections == 0]}
  - name: 5 round trips
    set: {raft.election_timeout: 350ms..700ms, raft.heartbeat_interval: 175ms,
          expect: [safety_violations == 0, downtime.mean > 420ms, downtime.mean < 560ms, split_votes < 20, spurious_elections == 0]}
  - name: 10 round trips
    set: {raft.election_timeout: 700ms..1400ms, raft.heartbeat_interval: 350ms,
          expect: [safety_violations == 0, downtime.mean > 700ms, downtime.mean < 1s, spurious_elections == 0]}
  - name: 20 round trips
    set: {raft.election_timeout: 1400ms..2800ms, raft.heartbeat_interval: 700ms,
          expect: [safety_violations == 0, downtime.mean > 1300ms, spurious_elections == 0]}
  - name: 70 to 210 round trips, the 5 to 15 s that are typical
    set: {raft.election_timeout: 5s..15s, raft.heartbeat_interval: 2500ms,
          expect: [safety_violations == 0, downtime.mean > 5s, spurious_elections == 0]}
  - name: 2 round trips, 2 % lost and a long tail
    set: {raft.election_timeout: 140ms..280ms, raft.heartbeat_interval: 70ms, network.loss: 2%,
          network.latency: "lognormal(35ms, 0.4)", expect: [safety_violations == 0, spurious_elections > 90]}
  - name: 5 round trips, 2 % lost and a long tail
    set: {raft.election_timeout: 350ms..700ms, raft.heartbeat_interval: 175ms, network.loss: 2%,
          network.latency: "lognormal(35ms, 0.4)", expect: [safety_violations == 0, spurious_elections > 10, spurious_elections < 50]}
  - name: 10 round trips, 2 % lost and a long tail
    set: {raft.election_timeout: 700ms..1400ms, raft.heartbeat_interval: 350ms, network.loss: 2%,
          network.latency: "lognormal(35ms, 0.4)", expect: [safety_violations == 0, spurious_elections > 0, spurious_elections < 17]}
  - name: 10 round trips, the same, five heartbeats a timeout
    set: {raft.election_timeout: 700ms..1400ms, raft.heartbeat_interval: 140ms, network.loss: 2%,
          network.latency: "lognormal(35ms, 0.4)", expect: [safety_violations == 0, spurious_elections <= 3]}
