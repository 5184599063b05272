# README.md explains this format.
system: vault
title: Vault
about: secrets manager, here with integrated storage (Raft)
versions: ["1.17", "1.18", "1.21", "2.0", "2.2"]
algorithm: hashicorp_raft

settings:
  performance_multiplier:
    about: "scales the Raft timeouts: the heartbeat and election timeouts of 1 s, and the leader lease timeout of 500 ms, after
      which a leader without quorum steps down"
    default: 5
    from: heartbeat_timeout / 1s
  cleanup_dead_servers:
    since: "1.7"
    about: autopilot removes dead servers
    default: false
    weakened: a dead server counts towards the quorum size until an operator removes it
  dead_server_last_contact_threshold:
    about: time without contact after which a server is considered dead
    unit: s
    default: 86400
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
  because: the new active server loads its mounts and leases before it serves requests

remedies:
  - set: {cleanup_dead_servers: true, min_quorum: "{max(3, min_quorum)}", dead_server_last_contact_threshold: 60}
    how: enable dead server cleanup in the autopilot configuration, with a minimum quorum of at least 3 and a last-contact threshold
      of one minute for dead servers
    for: [stays_down]
    cost: a server that is unreachable for a minute is removed, and must rejoin; the documentation recommends a much longer
      threshold
    source: Vault documentation, "Autopilot", which strongly recommends a day instead of a minute
  - version: "1.18"
    for: [leader_changes, outage]
    cost: all servers need the upgrade, which adds pre-vote
    how: upgrade, restart and unseal one server at a time, the active one last, keeping its data directory. Before each restart, wait
      until `vault operator raft autopilot state` reports all servers as healthy
    source: Vault's changelog, 1.18.0
  - layout: third_site
    say: one server in a third site
    for: [stays_down]
    cost: it needs a third site, whose links are simulated with the default `network.latency`
    source: Vault documentation, "Vault with integrated storage reference architecture"
  - set: {cluster.nodes: "{members + 1 + members - members / 2 * 2}"}
    for: [stays_down]
    source: Vault documentation, "Integrated Storage", deployment table

shortest_timeout: {value: 1, source: the Vault documentation recommends it for production}
longest_timeout: {value: 10, source: that is Vault's documented maximum}
tunable: [performance_multiplier]
change:
  where: in storage "raft" of every server's configuration
  then: restart and unseal one server at a time, the active one last, keeping its data directory
  wait_for: vault operator raft autopilot state
  until: reports all servers as healthy
  each: "{name} = {value}"
  meanwhile: servers with a smaller performance_multiplier start elections earlier, and can depose a leader that is merely slow
  ways:
    - if: ["*server.ha.raft.*"]
      settings: [performance_multiplier]
      beside: [storage.raft.path, storage.raft.node_id]
      where: in storage "raft" of the chart's values
      then: upgrade the chart, and replace and unseal one pod at a time, the active one last. Before each one, wait until all
        are healthy
    - {if: kind=Vault, settings: [performance_multiplier], owner: operator, beside: ["*storage.raft.path"]}
    - settings: [performance_multiplier]
      beside: ["*storage.raft.path", "*storage.raft.node_id", "*storage.0.raft.path", backend.raft.path]
      where: in storage "raft" of every server

advice:
  - {say: performance_multiplier should be at most 10, if: performance_multiplier > 10}
  - say: performance_multiplier should be 1 in production, and greater only on slow machines or networks
    differs: performance_multiplier > 1
source: physical/raft/raft.go and vault/request_forwarding.go of Vault; its documentation, "Integrated Storage"; hashicorp/raft
  1.7.3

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
  NODE_ID: its `node_id`, or else the contents of the file `node-id` in that directory
  ADDRESS: the host and port of its `cluster_addr`, such as 10.0.0.1:8201
recovery_settings:
  node_id: {does: the file `node-id` does not exist}
  VAULT_RAFT_PATH: {does: the data is in that directory instead}
  ha_storage: {if: "ha_storage.*", does: the data is in a storage backend other than Raft}
  seal: {if: "seal.*", does: the servers use auto-unseal}
  retry_join_as_non_voter: {default: false, does: such a server must not vote}
  OpenBao: {if: ["@image=*openbao*", "@program=bao"], does: its binary has a different name}
  operator:
    if: [kind=Vault, "*server.ha.*", "@workload"]
    does: Kubernetes restarts the servers that you stop, and assigns them new addresses
recovery:
  - after: lost_quorum
    recognise:
      say: Unsealed servers keep logging `pre-vote campaign failed`, or before 1.18 "Election timeout reached". Requests fail
        with `local node not active but active cluster node not found`. If the active server died, the others still redirect to
        it, so requests fail with an error such as `connection refused`.
      run: [vault operator raft list-peers]
    do:
      - Bring servers back with their data and addresses and unseal them, or repair the network, until quorum is restored. This
        loses no data. Continue only if the missing servers are permanently lost.
      - say: Make sure that the lost servers stay down. Stop all surviving servers, and back up the data directory of each.
        run: [cp -a <DATA_DIR> <COPY>]
      - warning: this step can lose acknowledged writes, and can commit writes that were still uncommitted.
        say: Write the same peer list on every surviving server. This list is for a single survivor; add an entry for each further
          one.
        words: Create the same `raft/peers.json` in the data directory of every surviving server. It is the peer list, with the node
          ID and the address of each survivor.
        run:
          - 'echo ''[{"id": "<NODE_ID>", "address": "<ADDRESS>", "non_voter": false}]'' > <DATA_DIR>/raft/peers.json'
      - say: Start and unseal the survivors. Verify that all of them are listed as Raft peers, and that one is the `leader`.
        run: [vault operator raft list-peers]
    tried_with: Vault 2.0.1
    tried_versions: {vault: "2.0"}
    depends_on: {tried: [node_id], untried: [VAULT_RAFT_PATH, ha_storage, seal, retry_join_as_non_voter, OpenBao, operator]}
    source: Vault documentation, "Integrated Storage", Outage Recovery

import:
  programs: [vault, bao]
  images: [vault, vault-enterprise, openbao]
  known_by: ["*storage.raft*", "backend.raft*", "storage.#.raft*", "listener.tcp.*", "listener.#.tcp.*", api_addr & !VAULT_API_ADDR, VAULT_LOCAL_CONFIG,
    "*server.ha.raft.*", "*server.ha.enabled"]
  hints: [disable_mlock, cluster_addr, "seal.*"]
  sections: ["*storage.raft", "*storage.0.raft", backend.raft]
  version: ["@tag", "*server.image.tag"]
  votes_if: ["*storage.raft*", "backend.raft*", "storage.#.raft*", "*server.ha.raft.enabled"]
  who_votes: Vault runs its own elections only with `storage "raft"`
  off: {"*server.ha.enabled": false, "*server.ha.raft.enabled": false, "*retry_join_as_non_voter": true}
  refused:
    "storage.* & !*storage.*raft* & !*ha.raft.enabled": this Vault does not use Raft; if its storage backend is a cluster, import
      that instead
    "backend.* & !*raft*": this Vault does not use Raft; if its storage backend is a cluster, import that instead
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
  notes: {"@image=*openbao*": "OpenBao is treated as the Vault version with the same election behaviour; it has pre-vote since 2.1"}
  addresses: [cluster_addr, VAULT_CLUSTER_ADDR, api_addr, VAULT_API_ADDR]
  must_fit:
    # The data is below /vault in containers, where the chart sets the variable.
    - required: [cluster_addr, VAULT_CLUSTER_ADDR]
      if: "storage.raft.path & listener.tcp.address & !@image & !storage.raft.path=/vault/*"
      kind: address
    - {different: ["%.raft.node_id", VAULT_RAFT_NODE_ID], kind: identity, if_new: true}
    - {not_loopback: [cluster_addr, VAULT_CLUSTER_ADDR], kind: address, unless: "@image"}
  left_out:
    autopilot_redundancy_zone: {default: "", does: "in Vault Enterprise, only one server per zone is a voter"}
    autopilot_upgrade_version: {default: "", does: "in Vault Enterprise, servers with a higher version replace the voters"}
    autopilot_reconcile_interval: {default: 10s, does: autopilot reconciles at a different interval}
    autopilot_update_interval: {default: 2s, does: autopilot checks the servers' health at a different interval}
    VAULT_RAFT_AUTOPILOT_DISABLE: {default: "", does: "autopilot is off, so it removes no dead servers"}

covers: autopilot, the election of the active server, pre-vote, the leader lease, the longer timeouts after a restart, and
  leadership transfer when the active server shuts down
leaves_out: unsealing after a restart, redundancy zones, max_trailing_logs, and parallel connections, which speed up an election
  after a partition. Also that a leader can need 4 s, not just one follower's timeout, to reach a rebooted machine
