# README.md explains this format.
system: nomad
title: Nomad
about: workload orchestrator for containers and other jobs
versions: ["1.8", "1.9", "2.0", "2.1"]
algorithm: hashicorp_raft

settings:
  raft_multiplier:
    about: "scales the Raft timeouts: the heartbeat and election timeouts of 1 s, and the leader lease timeout of 500 ms, after
      which a leader without quorum steps down. 0 means 1"
    default: 1
    from: heartbeat_timeout / 1s
  cleanup_dead_servers:
    about: autopilot removes dead servers. A removed server rejoins as a non-voter
    default: true
    weakened: autopilot removes a server that is unreachable for a long time, and that server rejoins as a non-voter
  min_quorum:
    about: autopilot never shrinks the cluster below this number of servers
    default: 0
    weakened: autopilot can shrink the cluster further when it removes dead servers
  server_stabilization_time:
    about: how long a new server must be healthy before autopilot promotes it to a voter
    unit: s
    default: 10
  last_contact_threshold:
    about: time without contact with the leader after which a server is considered unhealthy
    unit: ms
    default: 200

refuses:
  - {if: raft_multiplier > 10, because: raft_multiplier must be at most 10}

options:
  heartbeat_timeout: "{max(raft_multiplier, 1) * 1s}"
  election_timeout: "{max(raft_multiplier, 1) * 1s}"
  leader_lease_timeout: "{max(raft_multiplier, 1) * 500ms}"
  commit_timeout: "{max(raft_multiplier, 1) * 50ms}"
  pre_vote: {"1.8": false, "1.9": true}
  autopilot: true
  cleanup_dead_servers: "{cleanup_dead_servers}"
  min_quorum: "{min_quorum}"
  server_stabilization_time: "{server_stabilization_time}"
  last_contact_threshold: "{last_contact_threshold}"
  dead_server_after: 40s
network: {transport: tcp}

outage_stops: scheduling
leader_change_cost:
  time: 5s
  because: the new leader restores its queue of evaluations before it schedules work

remedies:
  - version: "1.9"
    for: [leader_changes, outage]
    cost: all servers need the upgrade, which adds pre-vote
    source: Nomad's changelog, 1.9.0
  - set: {cleanup_dead_servers: true}
    how: enable dead server cleanup in the autopilot configuration. A running cluster stores that configuration in Raft, and no
      longer reads it from the files
    for: [stays_down]
    cost: a server that autopilot has removed must rejoin
    source: Nomad's autopilot, which does this by default
  - set: {min_quorum: "{members}"}
    if: cleanup_dead_servers and min_quorum < members
    how: set the minimum quorum to the number of servers in the autopilot configuration. A running cluster stores that configuration
      in Raft, and no longer reads it from the files
    for: [stays_down, outage]
    cost: autopilot removes a dead server only after a new one has joined
  - layout: third_site
    say: one server in a third site
    for: [stays_down]
    cost: it needs a third site, whose links are simulated with the default `network.latency`
    source: Nomad's reference architecture, several availability zones
  - set: {cluster.nodes: "{members + 1 + members - members / 2 * 2}"}
    for: [stays_down]
    source: Nomad documentation, "Consensus Protocol", deployment table

longest_timeout: {value: 10, source: that is Nomad's maximum}
tunable: [raft_multiplier]
change:
  where: in the configuration of every server
  then: restart one server at a time, keeping its data directory. Before each restart, wait until
    /v1/operator/autopilot/health reports all servers as healthy
  each: "server { {name} = {value} }"
  meanwhile: servers with a smaller raft_multiplier start elections earlier, and can depose a leader that is merely slow
  ways:
    - {settings: [raft_multiplier], beside: [server.enabled, server.bootstrap_expect], section: server}

advice:
  - {say: raft_multiplier should be greater than 1 only on slow machines or networks, differs: raft_multiplier > 1}
source: command/agent/agent.go of Nomad 2.0; hashicorp/raft 1.7.3

metrics:
  job: nomad
  needs: majority
  # No gauge says who leads, and a former leader keeps its series for a minute. A leader counts each contact with a follower.
  # The `and` drops a former leader that has restarted: its last samples are still in the range.
  # A single server has no followers; there, a gauge that only leaders have is enough.
  leaders: irate(nomad_raft_leader_lastContact_count{$job}[$recent]) > 0 and nomad_raft_leader_lastContact_count{$job}
    or nomad_nomad_autopilot_failure_tolerance{$job} and on () vector($quorum) == 1
  reserve: nomad_nomad_autopilot_failure_tolerance{$job}
  # This counter exists only for a minute after an election, so increase() would miss its first step.
  changes: sum(count_over_time((nomad_raft_state_leader{$job} > 0 and on (instance) up{$job} offset 30s == 1
    unless nomad_raft_state_leader{$job} <= nomad_raft_state_leader{$job} offset 30s)[$window:30s]))
  setup: Scrape /v1/metrics?format=prometheus of the servers. In `telemetry`, set prometheus_metrics = true and disable_hostname = true.

placeholders:
  DATA_DIR: the server's `data_dir`
  COPY: a directory that does not exist yet
  NODE_ID: the contents of the file `server/node-id` in that directory
  ADDRESS: its IP address and `ports.rpc`, such as 10.0.0.1:4647
recovery_settings:
  server.data_dir: {does: the Raft data is in that directory instead}
  raft_protocol: {default: 3, does: the peer list has a different format}
  non_voting_server: {default: false, does: such a server must not vote}
  operator:
    if: ["@workload"]
    does: Kubernetes restarts the servers that you stop, and assigns them new addresses
recovery:
  - after: lost_quorum
    recognise:
      say: New jobs and this command keep failing with `No cluster leader`.
      words: New jobs keep failing with `No cluster leader`.
      run: [nomad operator raft list-peers]
    do:
      - Bring servers back with their data and addresses, or repair the network, until quorum is restored. This loses no data.
        Continue only if the missing servers are permanently lost.
      - say: Make sure that the lost servers stay down. Stop all surviving servers, and back up the data directory of each.
        run: [cp -a <DATA_DIR> <COPY>]
      - warning: this step can lose acknowledged writes, and can commit writes that were still uncommitted.
        say: Write the same peer list on every surviving server. This list is for a single survivor; add an entry for each further
          one.
        words: Create the same `server/raft/peers.json` in the data directory of every surviving server. It is the peer list, with
          the node ID and the address of each survivor.
        run:
          - 'echo ''[{"id": "<NODE_ID>", "address": "<ADDRESS>", "non_voter": false}]'' > <DATA_DIR>/server/raft/peers.json'
      - say: Start the survivors. Verify that all of them are listed as Raft peers, and that one is the `leader`.
        run: [nomad operator raft list-peers]
    tried_with: Nomad 1.11.3
    tried_versions: {nomad: "1.11"}
    depends_on: {untried: [server.data_dir, raft_protocol, non_voting_server, operator]}
    source: Nomad documentation, "Recover from an outage"

import:
  programs: [nomad]
  images: [nomad, docker-nomad]
  known_by: [server.bootstrap_expect, server.raft_multiplier, "server.server_join.*", server.retry_join, client.servers,
    server.enabled & data_dir, client.enabled & data_dir, NOMAD_LOCAL_CONFIG]
  hints: [datacenter, data_dir, region, "plugin.*", "advertise.*", server.enabled, bootstrap-expect]
  sections: [server, autopilot]
  version: ["@tag"]
  named_by: [region]
  votes_if: [server.enabled, server, dev]
  who_votes: an agent is a server only with `server { enabled = true }`
  off: {server.enabled: false}
  count: [bootstrap-expect, server.bootstrap_expect]
  mentions: [bootstrap-expect]
  joins: [server.retry_join, server.server_join.retry_join, retry-join]
  own_name: [name, advertise.serf, bind_addr]
  show: "`nomad operator raft list-peers` lists them"
  numbers: with unit
  zero: default
  unknown: refused
  writes: 100ms
  defaults:
    "@image=*hashicorp/*": usual
  minor: [cleanup_dead_servers, min_quorum, server_stabilization_time, last_contact_threshold]
  outage: 4s * raft_multiplier
  addresses: [advertise.serf, advertise.rpc, bind_addr]
  must_fit:
    - {different: [name], kind: identity}
    - {equal: [region], default: {server.enabled=true: global}, kind: identity, if_new: true}
    - {equal: [server.bootstrap_expect, bootstrap-expect], kind: membership, if_new: true,
      unless: [server.bootstrap_expect=0, bootstrap-expect=0]}
    - {equal: [server.encrypt], default: {name: ""}, kind: auth, if_new: true}
    - {not_loopback: [advertise.serf], kind: address}
    - {not_loopback: [advertise.rpc], kind: address}
  left_out:
    non_voting_server: {default: false, does: this server is a non-voter}
    redundancy_zone: {default: "", does: "in Nomad Enterprise with enable_redundancy_zones, only one server per zone is a voter"}
    leave_on_terminate: {default: false, does: "a server that stops leaves the cluster, so the quorum shrinks"}
    leave_on_interrupt: {default: false, does: "a server that stops leaves the cluster, so the quorum shrinks"}
    max_trailing_logs: {default: 250, does: autopilot considers a lagging server unhealthy}

covers: autopilot, leader election among the servers, pre-vote and the leader lease
leaves_out: the random timing of gossip, redundancy zones, max_trailing_logs, and parallel connections, which speed up an election
  after a partition. Also that a leader can need 4 s, not just one follower's timeout, to reach a rebooted machine
