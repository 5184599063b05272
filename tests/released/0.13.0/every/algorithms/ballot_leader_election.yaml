# Every option of ballot_leader_election in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: ballot_leader_election
ballot_leader_election:
  heartbeat_delay: 100ms
  takeover: agreed
  quorum: majority
  breaker_elections: 0
  breaker_window: 10s
  breaker_cool_down: 5s
variants:
  - {name: defaults}
  - {name: takeover alone, set: {ballot_leader_election.takeover: alone}}
  - {name: quorum all, set: {ballot_leader_election.quorum: all}}
  - {name: quorum weighted, set: {ballot_leader_election.quorum: weighted}}
