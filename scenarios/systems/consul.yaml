# README.md explains this format.
system: consul
title: Consul
about: service discovery with a key-value store
versions: ["1.19", "1.20", "1.22", "2.1"]
algorithm: hashicorp_raft

settings:
  raft_multiplier:
    about: "scales the Raft timeouts: the heartbeat and election timeouts of 1 s, and the leader lease timeout of 500 ms, after
      which a leader without quorum steps down"
    default: 5
    from: heartbeat_timeout / 1s
  raft_prevote_disabled:
    since: "1.20"
    about: disables pre-vote, so a server increments its term without checking whether it could win; since 1.20
    default: false
    from: not pre_vote
  cleanup_dead_servers:
    about: autopilot removes dead servers. A removed server rejoins as a non-voter
    default: true
    weakened: autopilot removes a server that is unreachable for a long time, and that server rejoins as a non-voter
  min_quorum:
    since: "1.6.2"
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
  - {if: raft_multiplier < 1, because: raft_multiplier must be at least 1}
  - {if: raft_multiplier > 10, because: raft_multiplier must be at most 10}

options:
  heartbeat_timeout: "{raft_multiplier * 1s}"
  election_timeout: "{raft_multiplier * 1s}"
  leader_lease_timeout: "{raft_multiplier * 500ms}"
  pre_vote: {"1.19": false, "1.20": "{not raft_prevote_disabled}"}
  autopilot: true
  cleanup_dead_servers: "{cleanup_dead_servers}"
  min_quorum: "{min_quorum}"
  server_stabilization_time: "{server_stabilization_time}"
  last_contact_threshold: "{last_contact_threshold}"
network: {transport: tcp}

leader_change_cost:
  time: 2s
  because: the new leader restores the session timers and reconciles all members, and servers retry forwarded requests

remedies:
  - set: {raft_prevote_disabled: false}
    how: in the configuration of every server, then restart one server at a time, keeping its data directory. Before each restart,
      wait until /v1/operator/autopilot/health reports all servers as healthy
    paste: raft_prevote_disabled = false
    for: [leader_changes, outage]
    source: Consul's default ever since it introduced pre-vote
  - version: "1.20"
    for: [leader_changes, outage]
    cost: all servers need the upgrade, which adds pre-vote
    source: Consul's pull request 21758, which upgrades to hashicorp/raft 1.7
  - set: {cleanup_dead_servers: true}
    how: enable dead server cleanup in the autopilot configuration. A running cluster stores that configuration in Raft, and no
      longer reads it from the files
    for: [stays_down]
    cost: a server that autopilot has removed must rejoin
    source: Consul's autopilot, which does this by default
  - set: {min_quorum: "{members}"}
    if: cleanup_dead_servers and min_quorum < members
    how: set the minimum quorum to the number of servers in the autopilot configuration. A running cluster stores that configuration
      in Raft, and no longer reads it from the files
    for: [stays_down, outage]
    cost: autopilot removes a dead server only after a new one has joined
    source: Consul documentation, "Bootstrap parameters"
  - layout: third_site
    say: one server in a third site
    for: [stays_down]
    cost: it needs a third site, whose links are simulated with the default `network.latency`
    source: Consul's reference architecture, three availability zones
  - set: {cluster.nodes: "{members + 1 + members - members / 2 * 2}"}
    for: [stays_down]
    source: Consul's reference architecture, five servers

shortest_timeout: {value: 1, source: the Consul documentation recommends it for production}
longest_timeout: {value: 10, source: that is Consul's maximum}
tunable: [raft_multiplier]
change:
  where: in the configuration of every server
  then: restart one server at a time, keeping its data directory. Before each restart, wait until
    /v1/operator/autopilot/health reports all servers as healthy
  each: "performance { {name} = {value} }"
  meanwhile: servers with a smaller raft_multiplier start elections earlier, and can depose a leader that is merely slow
  ways:
    - {if: ["global.*", server.replicas, server.bootstrapExpect], settings: [raft_multiplier, raft_prevote_disabled], owner: chart}
    - {settings: [raft_multiplier], beside: [bootstrap_expect, server, data_dir], section: performance}
    - {settings: [raft_prevote_disabled], beside: [bootstrap_expect, server, data_dir]}

advice:
  - say: raft_multiplier should be 1 in production, and greater only on slow machines or networks
    differs: raft_multiplier > 1
source: agent/config of Consul; its documentation, "Server Performance"; hashicorp/raft 1.7.3

metrics:
  job: consul
  needs: majority
  # Old versions lack the gauge. A leader counts each contact with a follower.
  # The `and` drops a former leader that has restarted: its last samples are still in the range.
  leaders: irate(consul_raft_leader_lastContact_count{$job}[$recent]) > 0 and consul_raft_leader_lastContact_count{$job}
    or consul_server_isLeader{$job} == 1
  reserve: consul_autopilot_failure_tolerance{$job}
  # In old versions, this counter exists only for a while after an election, so increase() would miss its first step.
  changes: sum(count_over_time((consul_raft_state_leader{$job} > 0 and on (instance) up{$job} offset 30s == 1
    unless consul_raft_state_leader{$job} <= consul_raft_state_leader{$job} offset 30s)[$window:30s]))
  setup: Scrape /v1/agent/metrics?format=prometheus of the servers. In `telemetry`, set disable_hostname = true and
    prometheus_retention_time = "60s". With a metrics_prefix, replace consul_ in the names.

placeholders:
  DATA_DIR: the server's `data_dir`
  COPY: a directory that does not exist yet
  NODE_ID: its `node_id`, or else the contents of the file `node-id` in that directory
  ADDRESS: its IP address and `ports.server`, such as 10.0.0.1:8300
recovery_settings:
  node_id: {does: the file `node-id` does not exist}
  raft_protocol: {default: 3, does: the peer list has a different format}
  read_replica: {if: [read_replica=true, non_voting_server=true], does: such a server must not vote}
  operator:
    if: ["global.*", server.replicas, "@workload"]
    does: Kubernetes restarts the servers that you stop, and assigns them new addresses
recovery:
  - after: lost_quorum
    recognise:
      say: All writes and this command keep failing with `No cluster leader`.
      words: All writes keep failing with `No cluster leader`.
      run: [consul operator raft list-peers]
    do:
      - Bring servers back with their data and addresses, or repair the network, until quorum is restored. This loses no data.
        Continue only if the missing servers are permanently lost.
      - say: Make sure that the lost servers stay down. Stop all surviving servers, and back up the data directory of each.
        run: [cp -a <DATA_DIR> <COPY>]
      - warning: this step can lose acknowledged writes, and can commit writes that were still uncommitted.
        say: Write the same peer list on every surviving server. This list is for a single survivor; add an entry for each further
          one.
        words: Create the same `raft/peers.json` in the data directory of every surviving server. It is the peer list, with the node
          ID and the address of each survivor.
        run:
          - 'echo ''[{"id": "<NODE_ID>", "address": "<ADDRESS>", "non_voter": false}]'' > <DATA_DIR>/raft/peers.json'
      - say: Start the survivors. Verify that all of them are listed as Raft peers, and that one is the `leader`.
        run: [consul operator raft list-peers]
    tried_with: Consul 1.7.3
    tried_versions: {consul: "1.7"}
    depends_on: {tried: [node_id], untried: [raft_protocol, read_replica, operator]}
    source: Consul documentation, "Outage Recovery"

import:
  programs: [consul]
  images: [consul, consul-enterprise, docker-consul]
  known_by: ["bootstrap-expect & @image=*consul*", "retry-join & @image=*consul*",
    bootstrap_expect, server=true, server=false, retry_join, start_join, performance.raft_multiplier, raft_prevote_disabled,
    CONSUL_LOCAL_CONFIG, server.bootstrapExpect, global.name=consul, "global.image=*consul*", connectInject.enabled, global.datacenter,
    global.acls.manageSystemACLs, global.tls.enableAutoEncrypt, "global.gossipEncryption.*", meshGateway.enabled, syncCatalog.enabled]
  hints: [datacenter, data_dir, node_name, client_addr, "ui_config.*", "performance.*", bootstrap-expect, retry-join, server]
  variables: [CONSUL_]
  sections: [performance, autopilot, ""]
  version: ["@tag", server.image, global.image]
  named_by: [datacenter, dc]
  votes_if: [server, dev, bootstrap-expect, CONSUL_AGENT_MODE=server, "server.*", "global.*", "@image=*bitnami*/consul"]
  who_votes: an agent is a client unless it has `server = true`
  off: {server: false, server.enabled: false, CONSUL_AGENT_MODE: client}
  count: [server.replicas, server.bootstrapExpect, bootstrap-expect, bootstrap_expect]
  mentions: [bootstrap-expect]
  joins: [retry_join, retry-join, start_join, join]
  own_name: [node_name, node, advertise_addr, advertise, bind_addr, bind]
  show: "`consul operator raft list-peers` lists them"
  numbers: with unit
  unknown: refused
  defaults:
    "@image=*bitnami*/consul": {raft_multiplier: 1}
    "@image=consul": usual
    "@image=*library/consul": usual
    "@image=*hashicorp/*": usual
  writes: 250ms
  minor: [cleanup_dead_servers, min_quorum, server_stabilization_time, last_contact_threshold]
  outage: 4s * raft_multiplier
  addresses: [advertise_addr, advertise, bind_addr, bind]
  spelling: {datacenter: any case, dc: any case}
  must_fit:
    - conflicting: ["bootstrap=true & bootstrap_expect=#", "bootstrap=true & bootstrap-expect=#"]
      unless: [bootstrap_expect=0, bootstrap_expect=1, bootstrap-expect=0, bootstrap-expect=1]
      say: both `bootstrap` and `bootstrap_expect`
      kind: membership
    - {different: [node_id, node-id], kind: identity}
    - {different: [node_name, node], kind: identity}
    - {equal: [datacenter], default: {server=true: dc1}, kind: identity, if_new: true}
    - {equal: [bootstrap_expect, bootstrap-expect], kind: membership, if_new: true, unless: [bootstrap_expect=0, bootstrap-expect=0]}
    - {equal: [encrypt], default: {node_name: "", node: ""}, kind: auth, if_new: true}
    - {not_loopback: [advertise_addr, advertise], kind: address}
    - {not_loopback: [bind_addr, bind], kind: address}
  left_out:
    read_replica: {default: false, does: this server is a non-voter}
    non_voting_server: {default: false, does: this server is a non-voter}
    redundancy_zone_tag: {default: "", does: "in Consul Enterprise, only one server per zone is a voter"}
    leave_on_terminate: {default: false, does: "a server that stops leaves the cluster, so the quorum shrinks"}
    bootstrap: {default: false, does: "if this server starts without data, it bootstraps a separate cluster"}
    max_trailing_logs: {default: 250, does: autopilot considers a lagging server unhealthy}
    read-replica: {default: false, does: this server is a non-voter}
    skip_leave_on_interrupt: {default: true, does: "a server that gets SIGINT leaves the cluster, so the quorum shrinks"}
    gossip_lan.probe_interval: {default: 1s, does: "autopilot detects a dead server earlier or later than by default"}
    gossip_lan.suspicion_mult: {default: 4, does: "autopilot detects a dead server earlier or later than by default"}
    rpc_hold_timeout: {default: 7s, does: a request waits this long for a new leader before it fails}

covers: autopilot, leader election among the servers, pre-vote and the leader lease
leaves_out: the random timing of gossip, redundancy zones, max_trailing_logs, and parallel connections, which speed up an election
  after a partition. Also that a leader can need 4 s, not just one follower's timeout, to reach a rebooted machine
