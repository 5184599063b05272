# README.md explains this format.
system: vault
about: store for secrets, here with its integrated storage
versions: ["1.17", "1.18", "1.21", "2.0"]
algorithm: hashicorp_raft

settings:
  performance_multiplier:
    about: multiplies all timeouts of the Raft library, which are 1 s for followers and candidates, and 500 ms until a leader
      without a majority steps down
    default: 5
    from: heartbeat_timeout / 1s
  cleanup_dead_servers:
    about: autopilot removes dead servers
    default: false
    weakened: a dead server counts for the quorum until a person removes it
  dead_server_last_contact_threshold:
    about: a server counts as dead when it has been silent for this time
    unit: s
    default: 86400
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
    unit: s
    default: 10

refuses:
  - {if: cleanup_dead_servers and min_quorum < 3, because: cleanup_dead_servers needs a min_quorum of at least 3}
  - {if: cleanup_dead_servers and dead_server_last_contact_threshold < 60s,
    because: dead_server_last_contact_threshold must be at least 1m}
  - {if: performance_multiplier < 1, because: performance_multiplier must be at least 1}

options:
  heartbeat_timeout: "{performance_multiplier * 1s}"
  election_timeout: "{performance_multiplier * 1s}"
  leader_lease_timeout: "{performance_multiplier * 500ms}"
  pre_vote: {"1.17": false, "1.18": true}
  restart_multiplier: 3
  stop_transfers: true
  stop_drain: 500ms
  autopilot: true
  cleanup_dead_servers: "{cleanup_dead_servers}"
  min_quorum: "{min_quorum}"
  server_stabilization_time: "{server_stabilization_time}"
  last_contact_threshold: "{last_contact_threshold}"
  dead_server_after: "{dead_server_last_contact_threshold}"
  gossip: false
network: {transport: tcp}

outage_stops: requests
leader_change_cost:
  time: 10s
  because: the new active server loads its mounts and leases before it answers requests

remedies:
  - set: {cleanup_dead_servers: true, min_quorum: "{max(3, min_quorum)}", dead_server_last_contact_threshold: 60}
    how: in the configuration of autopilot, turn on the cleanup of dead servers, with a minimum quorum of at least 3 and a threshold
      of one minute for their last contact
    for: [stays_down]
    cost: a server that is away for a minute is removed, and must join again; the documentation recommends a much longer threshold
    source: Vault's manual, "Autopilot", which strongly recommends a day instead of a minute
  - version: "1.18"
    for: [leader_changes, outage]
    cost: all servers need the upgrade, which brings pre-vote
    how: upgrade, restart and unseal one server at a time, the active one last. Before the next one, wait until
      `vault operator raft autopilot state` calls it healthy
    source: Vault's changelog, 1.18.0
  - layout: third_site
    say: one server in a third site
    for: [stays_down]
    cost: it needs a third site, and the simulation assumes the usual latency to it
    source: Vault's manual, "Vault with integrated storage reference architecture"
  - set: {cluster.nodes: "{members + 1 + members - members / 2 * 2}"}
    for: [stays_down]
    source: Vault's manual, "Integrated Storage", deployment table

shortest_timeout: {value: 1, source: Vault's manual recommends it for production}
longest_timeout: {value: 10, source: Vault's manual allows no more}
tunable: [performance_multiplier]
change:
  where: in storage "raft" of every server's configuration
  then: restart and unseal one server at a time, the active one last
  wait_for: vault operator raft autopilot state
  until: calls it healthy
  each: "{name} = {value}"
  meanwhile: servers with a smaller performance_multiplier ask for votes earlier, and can replace a leader that is only slow
  ways:
    - if: ["*server.ha.raft.*"]
      settings: [performance_multiplier]
      beside: [storage.raft.path, storage.raft.node_id]
      where: in storage "raft" of the chart's values
      then: upgrade the chart, and replace and unseal one pod at a time, the active one last. Wait until each is healthy
    - {if: kind=Vault, settings: [performance_multiplier], owner: operator, beside: ["*storage.raft.path"]}
    - settings: [performance_multiplier]
      beside: ["*storage.raft.path", "*storage.raft.node_id", "*storage.0.raft.path", backend.raft.path]
      where: in storage "raft" of every server

advice:
  - say: performance_multiplier should be 1 in production, and greater only on slow machines or networks
    differs: performance_multiplier > 1
source: physical/raft/raft.go and vault/request_forwarding.go of Vault; its manual, "Integrated Storage"; hashicorp/raft 1.7.3

metrics:
  job: vault
  needs: majority
  # A server that has joined has each gauge twice, once with an empty label `cluster`.
  leaders: max by (instance) (vault_core_active{$job}) == 1
  members: max by (instance) (vault_core_unsealed{$job}) == 1
  reserve: vault_autopilot_failure_tolerance{$job}
  changes: sum(resets(vault_core_active{$job}[$window]))
  setup: Scrape /v1/sys/metrics?format=prometheus of every server. In `telemetry`, set disable_hostname = true. In the listener's
    `telemetry`, set unauthenticated_metrics_access = true, or standby servers redirect to the active one and look like leaders.

placeholders:
  DATA_DIR: the server's storage `path`
  COPY: a directory that does not exist yet
  NODE_ID: its `node_id`, or else the text of the file `node-id` there
  ADDRESS: the host and port of its `cluster_addr`, such as 10.0.0.1:8201
recovery_settings:
  node_id: {does: the file `node-id` does not exist}
  VAULT_RAFT_PATH: {does: the data is in that directory instead}
  ha_storage: {if: "ha_storage.*", does: the data is in another storage than Raft's}
  seal: {if: "seal.*", does: the servers unseal themselves}
  retry_join_as_non_voter: {default: false, does: such a server must not vote}
  OpenBao: {if: ["@image=*openbao*", "@program=bao"], does: its program has another name}
  operator:
    if: [kind=Vault, "*server.ha.*", "@workload"]
    does: Kubernetes starts the servers that you stop, and gives them new addresses
recovery:
  - after: lost_quorum
    recognise:
      say: Unsealed servers keep logging `pre-vote campaign failed`, or before 1.18 "Election timeout reached". Requests fail
        with `local node not active but active cluster node not found`. If the active server died, the others still redirect to
        it, so requests fail with an error such as `connection refused`.
      run: [vault operator raft list-peers]
    do:
      - Bring servers back with their data and addresses and unseal them, or repair the network, until a majority is connected.
        This loses nothing. Go on only if the missing servers will never return.
      - say: Make sure that the missing servers stay off. Stop all surviving servers, and copy the data of each.
        run: [cp -a <DATA_DIR> <COPY>]
      - warning: this step can lose acknowledged writes, and commit unfinished ones.
        say: Give all survivors the same list of peers. This list is for one survivor; add an entry for each other one.
        words: Give all survivors the same file `raft/peers.json` in their data directory. It lists the ID and the address of each
          survivor.
        run:
          - 'echo ''[{"id": "<NODE_ID>", "address": "<ADDRESS>", "non_voter": false}]'' > <DATA_DIR>/raft/peers.json'
      - say: Start and unseal the survivors. Check that the list of peers has all of them, and one `leader`.
        run: [vault operator raft list-peers]
    tried_with: Vault 2.0.1
    tried_versions: {vault: "2.0"}
    depends_on: {tried: [node_id], untried: [VAULT_RAFT_PATH, ha_storage, seal, retry_join_as_non_voter, OpenBao, operator]}
    source: Vault's manual, "Integrated Storage", Outage Recovery

import:
  programs: [vault, bao]
  images: [vault, vault-enterprise, openbao]
  known_by: ["*storage.raft*", "backend.raft*", "storage.#.raft*", "listener.tcp.*", "listener.#.tcp.*", api_addr & !VAULT_API_ADDR, VAULT_LOCAL_CONFIG,
    "*server.ha.raft.*", "*server.ha.enabled"]
  hints: [disable_mlock, cluster_addr, "seal.*"]
  sections: ["*storage.raft", "*storage.0.raft", backend.raft]
  version: ["@tag", "*server.image.tag"]
  votes_if: ["*storage.raft*", "backend.raft*", "storage.#.raft*", "*server.ha.raft.enabled"]
  who_votes: Vault holds elections of its own only with `storage "raft"`
  off: {"*server.ha.enabled": false, "*server.ha.raft.enabled": false, "*retry_join_as_non_voter": true}
  refused:
    "storage.* & !*storage.*raft* & !*ha.raft.enabled": this Vault does not use Raft; if its storage is a cluster, import that one
    "backend.* & !*raft*": this Vault does not use Raft; if its storage is a cluster, import that one
  count: ["*server.ha.replicas", spec.size]
  joins: ["*raft.*leader_api_addr"]
  own_name: ["%.raft.node_id", api_addr, VAULT_API_ADDR, cluster_addr]
  show: "`vault operator raft list-peers` lists them"
  numbers: whole
  writes: 250ms
  defaults:
    "@image=vault": usual
    "@image=*library/vault": usual
    "@image=*hashicorp/*": usual
    "@image=*openbao/*": usual
  minor: [cleanup_dead_servers, dead_server_last_contact_threshold, min_quorum, server_stabilization_time, last_contact_threshold]
  outage: 4s * performance_multiplier
  tags: {"@image=*openbao*": {"2.0.*": "1.17", "*": "2.0"}}
  notes: {"@image=*openbao*": "OpenBao counts as the version of Vault that elects alike; it has pre-vote from 2.1 on"}
  addresses: [cluster_addr, VAULT_CLUSTER_ADDR, api_addr, VAULT_API_ADDR]
  must_fit:
    - {different: ["%.raft.node_id", VAULT_RAFT_NODE_ID], kind: identity, if_new: true}
    - {not_loopback: [cluster_addr, VAULT_CLUSTER_ADDR], kind: address, unless: "@image"}
  left_out:
    autopilot_redundancy_zone: {default: "", does: "in Vault Enterprise, only one server of each zone votes"}
    autopilot_upgrade_version: {default: "", does: "in Vault Enterprise, the votes move to servers with a higher value"}
    autopilot_reconcile_interval: {default: 10s, does: autopilot acts at another pace}
    autopilot_update_interval: {default: 2s, does: autopilot checks the health of the servers at another pace}
    VAULT_RAFT_AUTOPILOT_DISABLE: {default: "", does: "autopilot is off, so it removes no dead servers"}

covers: autopilot, the election of the active server, pre-vote, the leader's lease, the longer timeouts after a restart, and the
  transfer of leadership when the active server stops
leaves_out: unsealing after a restart, redundancy zones, and max_trailing_logs
