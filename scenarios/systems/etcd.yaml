# README.md explains this format.
system: etcd
title: etcd
about: distributed key-value store behind Kubernetes, Patroni and others
versions: ["3.4", "3.5", "3.5.30", "3.6", "3.6.11", "3.7"]
algorithm: raft

settings:
  heartbeat-interval:
    about: interval between the leader's heartbeats; also the length of a Raft tick on all servers
    unit: ms
    default: 100
  election-timeout:
    about: time without a leader's heartbeat after which a follower starts an election, randomized up to almost twice this value. A
      leader that has lost quorum for this long steps down. Rounded down to whole ticks
    unit: ms
    default: 1000
    from: election_timeout.min
  pre-vote:
    since: "3.4"
    about: a server checks whether it could win an election before it increments its term
    default: {"3.4": false, "3.5": true}
  initial-election-tick-advance:
    about: shortens the first election timeout of a server that has just started and has reached two peers
    default: true
  strict-reconfig-check:
    about: etcd rejects adding or removing a member if the connected voters would not form a quorum afterwards
    default: true
  max-learners:
    about: maximum number of learners; always 1 before 3.6
    default: 1

refuses:
  - {if: heartbeat-interval < 1ms, because: heartbeat-interval must be at least 1 ms}
  - {if: election-timeout < 5 * heartbeat-interval, because: election-timeout must be at least 5 times heartbeat-interval}
  - {if: election-timeout > 50000ms, because: election-timeout must be at most 50000 ms}

options:
  rules: etcd
  heartbeat_interval: "{heartbeat-interval}"
  election_timeout: "{election-timeout / heartbeat-interval * heartbeat-interval}..{(2 * (election-timeout / heartbeat-interval) - 1) * heartbeat-interval}"
  pre_vote: "{pre-vote}"
  initial_tick_advance: "{initial-election-tick-advance}"
  check_quorum: true
  stop_transfers: true
  successor: longest_connected
  stream_timeout: {"3.4": 5s, "3.5": 0s, "3.5.37+": 5s, "3.6": 0s, "3.6.18+": 5s, "3.7": 0s, "3.7.5+": 5s} # see `network`
  strict_reconfig_check: "{strict-reconfig-check}"
  add_needs_all: {"3.4": true, "3.5.30": false, "3.6": true, "3.6.11": false}
  max_learners: "{max-learners}"
# 3.4 closes a stream that is silent for 5 s (ConnReadTimeout). From 3.5 on, that timeout has no effect: NewTimeoutTransport() sets
# Dial, and Go prefers DialContext (etcd #18052). TCP's keep-alive remains: 30 s of silence, then 9 probes, 30 s apart.
# 3.5.37, 3.6.18 and 3.7.5 close it after 5 s again. Most clusters are older, so only a version with three numbers gets that rule.
network: {transport: tcp, keep_alive: {"3.4": 5s, "3.5": 5m, "3.5.37+": 5s, "3.6": 5m, "3.6.18+": 5s, "3.7": 5m, "3.7.5+": 5s}}

leader_change_cost:
  time: 1s
  because: clients keep their connections, and retry only the requests that were in flight

remedies:
  - set: {pre-vote: true}
    for: [leader_changes, outage]
    source: etcd's changelog of 3.5, which makes it the default
  - set: {cluster.overrides: {}}
    say: the same settings on all members
    for: [outage, leader_changes]
    cost: per-member settings are dropped
    source: etcd documentation, "Tuning"
  - layout: third_site
    say: one server in a third site
    for: [stays_down]
    cost: it needs a third site, whose links are simulated with the default `network.latency`
    source: etcd's FAQ, on deployments across data centers
  - set: {cluster.nodes: "{members + 1 + members - members / 2 * 2}"}
    for: [stays_down]
    source: etcd's FAQ, "What is failure tolerance?"

shortest_timeout: {value: 500, source: the etcd documentation uses it in its tuning example}
longest_timeout: {value: 5000, source: k3s and Kubespray ship it}
tunable: [heartbeat-interval + election-timeout, heartbeat-interval, pre-vote = true]
timing:
  election-timeout: {}
  heartbeat-interval: {sensible: 50..500, share: 0..1/5}
change:
  where: in the configuration file of every server
  then: restart one server at a time, keeping its data directory
  wait_for: etcdctl endpoint health --cluster
  until: reports all endpoints as healthy
  each: "{name}: {value}"
  meanwhile:
    heartbeat-interval + election-timeout: a server with the shorter election-timeout can depose a leader that has the longer
      heartbeat-interval
    election-timeout: servers with the shorter election-timeout start elections earlier, and can depose a leader that is merely slow
  ways:
    - {if: kind=EtcdCluster, owner: operator}
    - {if: [replicaCount, nameOverride=etcd, removeMemberOnContainerTermination, "image.repository=*/etcd"], owner: chart}
    - if: ["*etcd.local.*", "*etcd.extraArgs.*", "etcd-arg.*", cluster-init]
      where: in etcd's arguments
      then: restart one server at a time with the new arguments, keeping its data directory. Before each restart, wait until all are
        healthy
    - {beside: [initial-cluster, listen-peer-urls, listen-client-urls, advertise-client-urls, name], as: [key, flag, variable]}

advice:
  - say: heartbeat-interval should be about the round-trip time between the servers (0.5 to 1.5 times)
    if: 2 * heartbeat-interval < round-trip
  - {say: election-timeout should be at least ten round trips, if: election-timeout < 10 * round-trip}
  - {say: a cluster should have an odd number of servers, if: servers / 2 * 2 >= servers}
  - {say: a cluster should have at most seven servers, if: servers > 7}
  - all servers should have the same heartbeat-interval and election-timeout
source: https://etcd.io/docs/v3.6/tuning/ and https://etcd.io/docs/v3.6/faq/; embed/config.go and server.go of etcd

metrics:
  job: etcd
  needs: majority
  leaders: etcd_server_is_leader{$job} == 1
  members: etcd_server_has_leader{$job} == 1 unless etcd_server_is_learner{$job} == 1
  # The median, because a member with a bad link counts each return of the same leader.
  changes: floor(quantile(0.5, increase(etcd_server_leader_changes_seen_total{$job}[$window])))
  setup: etcd serves /metrics on its client port, and on --listen-metrics-urls.

placeholders:
  URL: the client URL of a running member
  FILE: the snapshot file
  NEW_DIR: a data directory that does not exist yet
  NEW_WAL_DIR: a WAL directory that does not exist yet; without `wal-dir`, it must be `member/wal` in the new data directory
  NAME: this member's name
  PEER_URL: this member's peer URL
  MEMBERS: the names and peer URLs of all members, as in `initial-cluster`
recovery_settings:
  wal-dir: {if: ["wal-dir=%*", "wal-dir=.*", "*.wal-dir"], does: a member that keeps its old WAL replays it over the restored data}
  discovery:
    if: ["discovery=%*", "discovery-srv=%*", "discovery-endpoints=%*"]
    does: the restore needs the member list, which is not in your files
  force-new-cluster: {default: false, does: a restored member removes all other members at startup}
  containers:
    if: ["@image", "*etcd.local.*", replicaCount]
    does: a member starts without data if its container lacks the new directories
  operator: {if: kind=EtcdCluster, does: "it restarts the members that you stop, and reverts your changes"}
  k3s: {if: [cluster-init, "etcd-arg.*"], does: it has its own restore procedure for its embedded etcd}
recovery:
  - after: lost_quorum
    recognise:
      say: "Writes time out, and every member that responds keeps reporting `etcdserver: no leader`."
      run: [etcdctl --endpoints=<URL> endpoint status -w table]
    do:
      - Bring members back with their data, or repair the network, until quorum is restored. This loses no data. Continue only if
        quorum is permanently lost.
      - say: Take a snapshot before you stop anything; this works without quorum. Use the surviving member whose status shows the
          highest raft index. Fall back to an older backup only if no member still has its data.
        run: [etcdctl --endpoints=<URL> snapshot save <FILE>]
      - A member that has restarted without quorum does not respond. If that is your best one, stop it, and use a copy of
        `member/snap/db` from its data directory as the snapshot; the restore then needs `--skip-hash-check`.
      - Make sure that the lost members stay down. Stop the clients (under Kubernetes, the API servers), then stop all members. Keep
        their data and their WALs.
      - warning: this step loses all writes that are not in the snapshot.
        say: Restore the same snapshot on every member. If you omit the name and the URLs, each member silently forms its own
          cluster and accepts writes. The last two flags invalidate the clients' caches.
        words: Restore the same snapshot on every member, with its name, its peer URL and the full member list. If you omit these,
          each member silently forms its own cluster and accepts writes. Restore into a new data directory and, if you use
          `wal-dir`, into a new WAL directory. Bump the revision if your release supports it; otherwise restart all clients that
          have caches.
        run:
          - etcdutl snapshot restore <FILE> --data-dir <NEW_DIR> --wal-dir <NEW_WAL_DIR> --name <NAME>
            --initial-advertise-peer-urls <PEER_URL> --initial-cluster <MEMBERS> --bump-revision 1000000000 --mark-compacted
      - warning: a member that keeps its old `wal-dir` silently reapplies old writes.
        say: Make etcd's user the owner of the new directories. Point `data-dir` at the new directory, and also `wal-dir` if the
          member sets it. Then start all members. Start the clients only when the member list is complete.
        run: [etcdctl --endpoints=<URL> member list]
    tried_with: etcd 3.7.5
    tried_versions: {etcd: "3.7"}
    depends_on: {tried: [wal-dir], untried: [discovery, force-new-cluster, containers, operator, k3s]}
    source: etcd documentation, "Disaster recovery"; Kubernetes documentation, "Operating etcd clusters for Kubernetes"

import:
  programs: [etcd]
  images: [etcd, etcd-amd64, etcd-arm64]
  known_by: [initial-cluster, initial-advertise-peer-urls, listen-peer-urls, listen-client-urls, advertise-client-urls, ETCD_NAME,
    election-timeout, ETCD_HEARTBEAT_INTERVAL, "*etcd.local.*", "*etcd.extraArgs.*", "etcd-arg.*", cluster-init, kind=EtcdCluster,
    etcd.external.endpoints, nameOverride=etcd, removeMemberOnContainerTermination, "image.repository=*/etcd"]
  hints: [data-dir, heartbeat-interval, name]
  tools: ["@program=etcdctl"]
  variables: [ETCD_]
  names: {etcd_disk_wal_fsync_duration_seconds: disk.sync, etcd_network_peer_round_trip_time_seconds: network.latency}
  sections: ["", "*etcd*xtraArgs", "*etcd.extra_args", etcd-arg]
  version: ["@tag", etcd.local.imageTag, spec.version, image.tag]
  off: {proxy: "on", "@argument=grpc-proxy": grpc-proxy, "@argument=gateway": gateway}
  refused: {etcd.external.endpoints: this etcd runs elsewhere; import the unit files or the manifests of its members}
  members: {initial-cluster: name=address, "*etcd*xtraArgs.initial-cluster": name=address}
  count: [spec.size, spec.replicas, replicaCount]
  mentions: [member add]
  joins: [discovery, discovery-srv]
  own_name: [name]
  show: "`initial-cluster` is only the initial membership, and `etcdctl member list` shows the current one"
  numbers: whole
  twice: {"3.3": flag, "3.4": refused}
  only_file: [config-file]
  notes: {replicaCount: the chart can have its own defaults; import the output of `helm template`}
  defaults:
    cluster-init: {heartbeat-interval: 500, election-timeout: 5000}
    "etcd-arg.*": {heartbeat-interval: 500, election-timeout: 5000}
    "@image=etcd": usual
    "@image=*coreos/*": usual
    "@image=*etcd-development/*": usual
    "@image=*k8s*/etcd*": usual
    "@image=*google*containers/*": usual
    "@image=*bitnami*/*": usual
  writes: 100ms
  elsewhere_if: [replicaCount]
  minor: [initial-election-tick-advance, strict-reconfig-check, max-learners]
  outage: 4 * election-timeout
  implies:
    - {if: {"3.4": max-learners, "3.6": ""}, set: {max-learners: 1}, because: etcd has this setting only since 3.6}
  addresses: [initial-advertise-peer-urls, listen-peer-urls, advertise-client-urls]
  whole_if: ["initial-advertise-peer-urls & name"] # etcd ignores flags and variables beside a file
  must_fit:
    - {listed: [name], at: initial-advertise-peer-urls, kind: membership, if_new: true}
    - conflicting: ["discovery=http* & initial-cluster=*=*", "discovery-srv=*.* & initial-cluster=*=*"]
      unless: config-file
      say: both `initial-cluster` and a setting for discovery
      kind: membership
    - {different: [name], kind: identity, if_new: true}
    - {equal: [initial-cluster], with_addresses: true, kind: membership, if_new: true, unless: initial-cluster-state=existing}
    - {equal: [initial-cluster-token], default: {"initial-cluster & !@image": etcd-cluster}, kind: identity, if_new: true,
      unless: initial-cluster-state=existing}
    - {not_loopback: [listen-peer-urls], default: {"initial-advertise-peer-urls & !@image": "http://localhost:2380"}, kind: address}
    - {not_loopback: [initial-advertise-peer-urls], kind: address, if_new: true}
    - {not_loopback: [initial-cluster], kind: address, if_new: true}
  questions:
    force-new-cluster:
      default: false
      does: will you remove `force-new-cluster` before the next restart? Otherwise this member then forms a separate cluster
  left_out:
    force-new-cluster: {default: false, does: this member removes all other members at startup}
    unsafe-no-fsync: {default: false, does: "a crash can lose votes and writes, and a slow disk does not stall the member"}
    raft-read-timeout: {default: 5s, does: a read on an accepted peer connection times out after this time}
    raft-write-timeout: {default: 5s, does: a blocked peer connection is closed after this time}

covers: elections, ticks, the initial election tick advance, pre-vote, CheckQuorum, servers that block on disk writes, membership
  changes with learners, and leadership transfer at shutdown
leaves_out: snapshots, and client leases and watches. Also that etcd loses the vote requests that it sends before a broken stream
  is open again, so after a healed partition, 3.4 can need one election timeout more
