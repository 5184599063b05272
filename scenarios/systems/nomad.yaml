# README.md explains this format.
system: nomad
about: scheduler for containers and other jobs
versions: ["1.8", "1.9", "2.0"]
algorithm: hashicorp_raft

settings:
  raft_multiplier:
    about: multiplies all timeouts of the Raft library, which are 1 s for followers and candidates, and 500 ms until a leader
      without a majority steps down. 0 means 1
    default: 1
    from: heartbeat_timeout / 1s
  cleanup_dead_servers:
    about: autopilot removes dead servers. One that returns has no vote at first
    default: true
    weakened: autopilot removes a server that is away for long, and that server has no vote when it returns
  min_quorum:
    about: autopilot leaves at least this many servers
    default: 0
    weakened: autopilot can shrink the cluster further when it removes dead servers
  server_stabilization_time:
    about: autopilot gives a new server a vote when it has been healthy for this time
    unit: s
    default: 10
  last_contact_threshold:
    about: a server is not healthy if it has had no contact with the leader for this time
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
  because: the new leader fills its queue of evaluations again before it schedules work

remedies:
  - version: "1.9"
    for: [leader_changes, outage]
    cost: all servers need the upgrade, which brings pre-vote
    source: Nomad's changelog, 1.9.0
  - set: {cleanup_dead_servers: true}
    how: turn on the cleanup of dead servers in the configuration of autopilot. A running cluster keeps that in Raft, and no
      longer reads it from the files
    for: [stays_down]
    cost: a server that autopilot has removed must join again
    source: Nomad's autopilot, which does this by default
  - set: {min_quorum: "{members}"}
    if: cleanup_dead_servers and min_quorum < members
    how: set the minimum quorum to the number of servers in the configuration of autopilot. A running cluster keeps that in
      Raft, and no longer reads it from the files
    for: [stays_down, outage]
    cost: autopilot removes a dead server only after a new one has joined
  - layout: third_site
    say: one server in a third site
    for: [stays_down]
    cost: it needs a third site, and the simulation assumes the usual latency to it
    source: Nomad's reference architecture, several availability zones
  - set: {cluster.nodes: "{members + 1 + members - members / 2 * 2}"}
    for: [stays_down]
    source: Nomad's manual, "Consensus Protocol", deployment table

longest_timeout: {value: 10, source: Nomad allows no more}
tunable: [raft_multiplier]
change:
  where: in the configuration of every server
  then: restart one server at a time. Before the next one, wait until /v1/operator/autopilot/health calls all healthy
  each: "server { {name} = {value} }"
  meanwhile: servers with a smaller raft_multiplier ask for votes earlier, and can replace a leader that is only slow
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
  NODE_ID: the text of the file `server/node-id` there
  ADDRESS: its IP address and `ports.rpc`, such as 10.0.0.1:4647
recovery_settings:
  server.data_dir: {does: the data of Raft is in that directory instead}
  raft_protocol: {default: 3, does: the list of peers has another form}
  non_voting_server: {default: false, does: such a server must not vote}
  operator:
    if: ["@workload"]
    does: Kubernetes starts the servers that you stop, and gives them new addresses
recovery:
  - after: lost_quorum
    recognise:
      say: New jobs and this command keep failing with `No cluster leader`.
      words: New jobs keep failing with `No cluster leader`.
      run: [nomad operator raft list-peers]
    do:
      - Bring servers back with their data and addresses, or repair the network, until a majority is connected.
        This loses nothing. Go on only if the missing servers will never return.
      - say: Make sure that the missing servers stay off. Stop all surviving servers, and copy the data of each.
        run: [cp -a <DATA_DIR> <COPY>]
      - warning: this step can lose acknowledged writes, and commit unfinished ones.
        say: Give all survivors the same list of peers. This list is for one survivor; add an entry for each other one.
        words: Give all survivors the same file `server/raft/peers.json` in their data directory. It lists the ID and the address
          of each survivor.
        run:
          - 'echo ''[{"id": "<NODE_ID>", "address": "<ADDRESS>", "non_voter": false}]'' > <DATA_DIR>/server/raft/peers.json'
      - say: Start the survivors. Check that the list of peers has all of them, and one `leader`.
        run: [nomad operator raft list-peers]
    tried_with: Nomad 1.11.3
    tried_versions: {nomad: "1.11"}
    depends_on: {untried: [server.data_dir, raft_protocol, non_voting_server, operator]}
    source: Nomad's manual, "Recover from an outage"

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
    non_voting_server: {default: false, does: this server does not vote}
    redundancy_zone: {default: "", does: "in Nomad Enterprise with enable_redundancy_zones, only one server of each zone votes"}
    leave_on_terminate: {default: false, does: "a server that stops leaves the cluster, so the quorum shrinks"}
    leave_on_interrupt: {default: false, does: "a server that stops leaves the cluster, so the quorum shrinks"}
    max_trailing_logs: {default: 250, does: autopilot counts a server that lags as unhealthy}

covers: autopilot, the election of the servers' leader, pre-vote and the leader's lease
leaves_out: the random times of gossip, redundancy zones, and max_trailing_logs
