# README.md explains this format.
system: zookeeper
title: ZooKeeper
other_names: [zk]
about: coordination service whose ensemble elects a leader; for its clients, see curator
algorithm: fast_leader_election
terms: {term: epoch}

settings:
  tickTime:
    about: length of a tick. The default is that of zoo_sample.cfg and of the images; without this line, a server uses 3000
    other_names: [ZOO_TICK_TIME]
    unit: ms
    default: 2000
  initLimit:
    about: time, in ticks, that a follower may take to connect to the leader and sync with it. The official image has 5
    other_names: [ZOO_INIT_LIMIT]
    default: 10
  syncLimit:
    about: time, in ticks, without contact after which a follower disconnects from its leader. The official image has 2
    other_names: [ZOO_SYNC_LIMIT]
    default: 5
  fastleader.minNotificationInterval:
    about: initial wait for notifications, after which a server resends its vote
    other_names: [zookeeper.fastleader.minNotificationInterval]
    unit: ms
    default: 200
  fastleader.maxNotificationInterval:
    about: maximum wait before a server resends its vote
    other_names: [zookeeper.fastleader.maxNotificationInterval]
    unit: ms
    default: 60000
  leaderConnectDelayDuringRetryMs:
    about: delay before a follower retries a refused connection to the new leader
    other_names: [zookeeper.leaderConnectDelayDuringRetryMs]
    unit: ms
    default: 100
  cnxTimeout:
    about: time after which a server gives up opening an election connection. With 0, only Linux's limit of 127 s applies
    other_names: [zookeeper.cnxTimeout]
    unit: ms
    default: 5000
    from: election_connect_timeout

options:
  tick_time: "{tickTime}"
  init_limit: "{initLimit}"
  sync_limit: "{syncLimit}"
  min_notification_interval: "{fastleader.minNotificationInterval}"
  max_notification_interval: "{fastleader.maxNotificationInterval}"
  leader_connect_delay: "{leaderConnectDelayDuringRetryMs}"
  exit_delay: 310ms
  # The second term counts only for 0, which has another meaning for the option.
  election_connect_timeout: "{cnxTimeout + 127s * max(0, 1 - cnxTimeout / 1ms)}"
# ZooKeeper does not use TCP's keep-alive. Leader and follower close a connection that is silent for syncLimit ticks.
# The election connections have no such limit.
network: {transport: tcp, keep_alive: "{max(1ms, syncLimit * tickTime)}"}

outage_stops: reads and writes
leader_change_cost:
  time: 5s
  because: all servers close their client connections, and the clients reconnect

# initLimit and the sessions of clients count in ticks, so syncLimit is the safer setting to change.
remedies:
  - layout: third_site
    say: one server in a third site
    for: [stays_down]
    cost: it needs a third site, whose links are simulated with the default `network.latency`
    source: zookeeperAdmin.md, "Cross Machine Requirements", independent failures
  - set: {cluster.nodes: "{members + 1 + members - members / 2 * 2}"}
    for: [stays_down]
    source: zookeeperAdmin.md, an odd number of servers

shortest_timeout: {value: 2, source: the official image ships it}
longest_timeout: {value: 10, source: the ClickHouse documentation uses it}
tunable: [syncLimit]
tunable_on_request: [tickTime / initLimit]
timing:
  syncLimit: {}
  tickTime: {sensible: 500..6000, cost: tickTime also sets the default limits of all client sessions}
  initLimit: {sensible: 5..60}
change:
  where: in zoo.cfg of every server
  then: restart one server at a time, the leader last, keeping its data directories. Before each restart, wait until all other
    servers follow the leader
  each: "{name}={value}"
  keeps: {tickTime: {minSessionTimeout: 2, maxSessionTimeout: 20}}
  meanwhile:
    syncLimit: the smaller syncLimit of the leader and a follower decides when their connection times out
    tickTime: each server counts in its own ticks. If zoo.cfg already sets limits for session timeouts, keep those lines
  ways:
    - {if: kind=ZookeeperCluster, settings: [tickTime, initLimit, syncLimit], owner: operator, beside: [kind], section: spec.config}
    - {if: kind=Kafka, owner: operator, beside: [kind], section: spec.zookeeper.config}
    - {if: replicaCount, owner: chart}
    - settings: [tickTime, initLimit, syncLimit]
      beside: [tickTime, initLimit, syncLimit, ZOO_SERVERS, ZOOKEEPER_SERVERS]
      as: [key, variable]

advice:
  - {say: an ensemble should have at least three voting servers, if: servers < 3}
  - {say: an ensemble should have an odd number of voting servers, if: servers / 2 * 2 >= servers}
source: QuorumPeerConfig, FastLeaderElection and Learner of ZooKeeper 3.9; zookeeperAdmin.md; zoo_sample.cfg

metrics:
  job: zookeeper
  needs: majority
  # Only a leader has the first gauge, and only a server that serves clients has the second.
  leaders: synced_followers{$job}
  members: quorum_size{$job}
  reserve: synced_followers{$job} + 1 - $quorum
  changes: floor(quantile(0.5, increase(election_time_count{$job}[$window])))
  setup: Set metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider, and scrape port 7000.

placeholders: {HOST: a running server, PORT: its `clientPort`}
recovery_settings:
  dataLogDir: {does: the transaction log with the newest writes is outside `dataDir`}
  dynamicConfigFile:
    if: [dynamicConfigFile, reconfigEnabled=true, ZOO_RECONFIG_ENABLED=yes]
    does: a new server needs the current server list
  groups: {if: ["group.#", "weight.#", oraclePath], does: the quorum is not a simple majority}
  secureClientPort: {if: "secureClientPort & !clientPort", does: the servers accept only TLS clients}
  operator:
    if: [kind=ZookeeperCluster, kind=Kafka, replicaCount, "@workload"]
    does: Kubernetes can start several empty servers at once, which can elect an empty leader
recovery:
  - after: lost_quorum
    recognise:
      say: Every running server keeps responding with `This ZooKeeper instance is not currently serving requests`.
      words: Every running server keeps reporting that it is not currently serving requests.
      run: [printf srvr | nc <HOST> <PORT>]
    do:
      - "Bring servers back with their data, or repair the network, until quorum is restored. This loses no data. Never start a
        majority with empty data directories: it can elect an empty leader. Continue only if quorum is permanently lost."
      - Keep the surviving servers running, and back up their `dataDir` and `dataLogDir`. A snapshot file alone is not enough,
        because the newest writes are only in the transaction log.
      - warning: this step loses the writes that only the lost servers had, and those servers must stay down.
        say: "Replace the lost servers with empty ones with the same address and `myid`. Their `dataLogDir` must be empty, too.
          Start only as many as the survivors need for a quorum: one, in an ensemble of three."
      - say: "Wait until each new server shows `Mode: follower`. Only then start the next one."
        words: Wait until each new server is a follower. Only then start the next one.
        run: [printf srvr | nc <HOST> <PORT>]
      - warning: this step loses all writes made after the backup.
        say: Restore a backup only if no server has any data; follow the "Snapshot and Restore Guide". Conclave has not tried this
          step.
    tried_with: ZooKeeper 3.10.0
    tried_versions: {zookeeper: "3.10"}
    depends_on: {tried: [dataLogDir], untried: [dynamicConfigFile, groups, secureClientPort, operator]}
    source: ZooKeeper documentation, "Snapshot and Restore Guide" and "Data File Management"

import:
  programs: [zkServer.sh, "zookeeper-server-start*", start-zookeeper]
  images: [zookeeper, cp-zookeeper, kubernetes-zookeeper]
  known_by: ["server.#", tickTime, initLimit, syncLimit, ZOO_SERVERS, ZOO_MY_ID, ZOO_SERVER_ID, ZOOKEEPER_SERVER_ID, kind=ZookeeperCluster,
    "kind=Kafka & spec.zookeeper.*"]
  hints: [dataDir, clientPort]
  tools: ["@program=zkCli.sh", "@program=zookeeper-shell*"]
  variables: [ZOO_, ZOOKEEPER_, ZK_]
  names: {tick_time: tickTime, init_limit: initLimit, sync_limit: syncLimit}
  not_beside: {"ZOOKEEPER_*": "@image=zookeeper", "ZOO_*": "@image=*cp-zookeeper"}
  adds_prefix: {zookeeper.: initLimit}
  off: {peerType: observer}
  members: {"server.#": address, "server.$*": address, ZOO_SERVERS: name=address, ZOOKEEPER_SERVERS: name=address}
  without: {"server.#": "*:observer*", ZOO_SERVERS: "*:observer*", ZOOKEEPER_SERVERS: "*:observer*"}
  count: [spec.zookeeper.replicas, spec.replicas, replicaCount]
  version: ["@tag & !@image=*cp-zookeeper & !@image=*kubernetes-zookeeper"]
  own_name: [ZOO_MY_ID, ZOO_SERVER_ID, ZOOKEEPER_SERVER_ID]
  show: "`zkCli.sh -server <HOST>:<PORT> config` lists them"
  numbers: whole
  notes:
    replicaCount: the chart can have its own defaults; import the output of `helm template`
    kind=ZookeeperCluster: the operator has its own defaults; import the zoo.cfg of a running pod
    dynamicConfigFile: this file lists the servers; import it, too
    "group.#": the scenario uses a simple majority, without groups and weights
  missing: {tickTime: 3000, initLimit: refused, syncLimit: refused}
  defaults:
    "@image=*bitnami*/zookeeper": {initLimit: 10, syncLimit: 5}
    "@image=*cp-zookeeper": {tickTime: 3000}
    "@image=zookeeper": {initLimit: 5, syncLimit: 2}
    "@image=*library/zookeeper": {initLimit: 5, syncLimit: 2}
    ZOO_MY_ID: {initLimit: 5, syncLimit: 2}
    kind=Kafka: {initLimit: 5, syncLimit: 2}
  writes: 250ms
  elsewhere_if: [replicaCount, kind=ZookeeperCluster]
  minor: [fastleader.minNotificationInterval, fastleader.maxNotificationInterval, leaderConnectDelayDuringRetryMs, cnxTimeout]
  outage: 2 * syncLimit * tickTime
  whole_if: ["@image=zookeeper"]
  must_fit:
    - different: [ZOO_MY_ID, ZOO_SERVER_ID, ZOOKEEPER_SERVER_ID]
      file: myid
      default: {"@image=zookeeper & ZOO_SERVERS & !ZOO_MY_ID & !@mount & !@include & !@program & !@workload": 1}
      kind: identity
    - {listed: [ZOO_MY_ID, ZOO_SERVER_ID, ZOOKEEPER_SERVER_ID], file: myid, say: id, kind: membership,
      unless: dynamicConfigFile, provided: these files belong to one ensemble}
    - {equal: ["server.#", ZOO_SERVERS, ZOOKEEPER_SERVERS], say: the list of servers, kind: membership, if_new: true}
    - {not_loopback: ["server.#", ZOO_SERVERS, ZOOKEEPER_SERVERS], say: the list of servers, kind: address,
      unless: [quorumListenOnAllIPs, "*LISTEN_ALLIPS*", "*=*quorumListenOnAllIPs*"]}
  questions:
    own_address:
      if:
        - "ZOO_SERVERS=#.#.#.#:* & @bridged & !ZOO_SERVERS=*0.0.0.0* & !*LISTEN_ALLIPS* & !*=*quorumListenOnAllIPs*"
        - "ZOO_SERVERS=server.#=#.#.#.#:* & @bridged & !ZOO_SERVERS=*0.0.0.0* & !*LISTEN_ALLIPS* & !*=*quorumListenOnAllIPs*"
      does: does each container have the address that the server list gives it? A container cannot bind its host's address, so its
        own entry needs 0.0.0.0, or set quorumListenOnAllIPs
    electionAlg: {default: 3, does: "is ZooKeeper older than 3.6? Later versions do not start with this `electionAlg`"}
  left_out:
    group: {if: ["group.#", "weight.#"], does: "the quorum is hierarchical, with groups and weights, and not a simple majority"}
    oraclePath: an oracle file decides whether one of two servers may continue alone
    quorumCnxnTimeoutMs: {default: -1, does: reads on an election connection time out after this time instead of syncLimit ticks}
    tcpKeepAlive: {default: false, does: TCP keepalive closes dead election connections}
    leader.maxTimeToWaitForEpoch: {default: -1, does: a new leader whose voters start another election gives up before initLimit expires}
    connectToLearnerMasterLimit: a follower tries to connect to a new leader for this many ticks
    electionAlg: {default: 3, does: "since 3.6, the server does not start; older versions use a different election algorithm"}
    forceSync: {default: "yes", does: "a crash can lose writes, and a slow disk does not stall the server"}

covers: the election and its own connections, discovery and synchronization, and the pings between leader and followers
leaves_out: observers, hierarchical quorums (groups and weights), and client sessions
