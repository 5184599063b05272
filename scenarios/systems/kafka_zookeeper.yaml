# README.md explains this format.
system: kafka_zookeeper
title: Kafka with ZooKeeper
about: Kafka up to version 3.9 with ZooKeeper, through which its brokers elect a controller
versions: ["2.4", "2.5", "3.9"]
algorithm: kafka_controller
terms: {leader: controller, follower: broker, term: epoch}

settings:
  zookeeper.session.timeout.ms:
    about: time without heartbeats after which ZooKeeper expires a broker's session. ZooKeeper allows 2 to 20 ticks
    unit: ms
    default: {"2.4": 6000, "2.5": 18000}
    from: session_timeout
  tickTime:
    about: tick length of the ZooKeeper servers
    unit: ms
    default: 2000

options:
  session_timeout: "{max(2 * tickTime, min(20 * tickTime, zookeeper.session.timeout.ms))}"
  tick_time: "{tickTime}"
# ZooKeeper does not use TCP's keep-alive. A client closes a connection that is silent for two thirds of its session.
network: {transport: tcp, keep_alive: "{max(1ms, max(2 * tickTime, min(20 * tickTime, zookeeper.session.timeout.ms)) * 2 / 3)}"}

outage_stops: metadata changes
leader_change_cost:
  time: 10s
  because: the new controller reads the state of all partitions from ZooKeeper

remedies:
  - set: {zookeeper.session.timeout.ms: 18000}
    if: zookeeper.session.timeout.ms < 18s
    for: [leader_changes]
    cost: dead brokers are detected later, too
    source: Kafka's default since 2.5

shortest_timeout: {value: 6000, source: Kafka shipped it before 2.5}
tunable: [zookeeper.session.timeout.ms]
timing:
  zookeeper.session.timeout.ms: {}
  tickTime: {share: 1/20..1/2}
change:
  where: in server.properties of every broker
  then: restart one broker at a time, the controller last, keeping its log directories. Before each restart, wait until no
    partition is under-replicated
  each: "{name}={value}"
  meanwhile: each broker has its own session, so mixed values have no side effects
  ways:
    - {if: [kind=Kafka, kind=KafkaNodePool], settings: [zookeeper.session.timeout.ms], owner: operator, section: spec.kafka.config}
    - {settings: [zookeeper.session.timeout.ms], beside: [zookeeper.connect], as: [key, variable]}

source: ZkConfigs and KafkaController of Kafka 2.4 to 3.8; ZooKeeper Administrator's Guide

recovery:
  - after: no_store
    recognise: The brokers keep logging "Opening socket connection to server", and ZooKeeper serves no requests.
    do:
      - Bring a majority of the ZooKeeper servers back with their data, or repair the network; the brokers reconnect and elect a
        controller automatically. Do not restart brokers meanwhile, since they cannot start without ZooKeeper. Never point them at
        an empty ensemble, since ZooKeeper holds the topics and their assignments. Continue only if quorum is permanently lost.
      - Keep the surviving servers running, and back up their `dataDir` and `dataLogDir`. A snapshot file alone is not enough,
        because the newest writes are only in the transaction log.
      - warning: this step loses the writes that only the lost servers had, and those servers must stay down.
        say: "Replace the lost servers with empty ones with the same address and `myid`. Start only as many as the survivors need
          for a quorum: one, in an ensemble of three. Wait until it is a follower, then start the next one."
    source: ZooKeeperClient and KafkaController of Kafka; ZooKeeper documentation, "Snapshot and Restore Guide"
  - after: no_candidate
    recognise: ZooKeeper responds, but the znode `/controller` does not exist.
    do: Start a broker with its data. The first one that reaches ZooKeeper becomes the controller.
    source: KafkaController of Kafka
  - after: two_leaders
    recognise: Two brokers report `ActiveControllerCount` 1. The znode `/controller` names the current controller.
    do:
      - Restore the stale controller's connection to ZooKeeper; it then logs `Resigned`.
      - If it does not, restart that broker, but only when its partitions have other in-sync replicas.
    source: Kafka documentation, "Monitoring"; KafkaController of Kafka

import:
  known_by: [zookeeper.connect, zookeeper.session.timeout.ms, "kind=Kafka & spec.zookeeper.*"]
  programs: ["kafka-server-start*"]
  images: [kafka, kafka-native, cp-kafka, cp-server, cp-enterprise-kafka]
  tools: ["@program=kafka-topics*", "@program=kafka-configs*", "@program=kafka-console-*", "@program=cub"]
  variables: [KAFKA_CFG_, KAFKA_]
  version: ["@tag", spec.kafka.version]
  tags:
    "@image=*confluentinc/*": {"3.*": "0.11", "4.*": "1.*", "5.*": "2.*", "6.0*": "2.6", "6.1*": "2.7", "6.2*": "2.8", "7.*": "3.*"}
    "@image=*wurstmeister/*": {"2.#-*": "*"}
    "@image=*strimzi/*": {"0.#.#-kafka-*": "*", "latest-kafka-*": "*"}
    "@image=*debezium/*": {"*": unknown}
  named_by: [metadata.labels.strimzi.io/cluster, metadata.name]
  own_name: [node.id, broker.id]
  shared: ["spec.kafka.config.*"]
  numbers: whole
  votes_if: [zookeeper.connect, zookeeper.session.timeout.ms, "spec.zookeeper.*"]
  who_votes: a broker needs `zookeeper.connect`
  meets_at: [zookeeper.connect]
  count: [spec.kafka.replicas]
  nodes_are: brokers
  show: each has a znode under `/brokers/ids`
  mentions: [maxSessionTimeout, minSessionTimeout]
  store: [zookeeper]
  from_store: tickTime
  defaults:
    "@image=*apache/*": usual
    "@image=*confluentinc/*": usual
    "@image=*bitnami*/*": usual
    "@image=*wurstmeister/*": usual
    "@image=*strimzi/*": usual
  outage: max(2 * tickTime, min(20 * tickTime, zookeeper.session.timeout.ms)) + 5 * tickTime
  store_at: [zookeeper.connect]
  addresses: [advertised.listeners, listeners]
  must_fit:
    - {different: [broker.id], among: [zookeeper.connect], kind: identity, unless: broker.id=-1}
  left_out:
    unclean.leader.election.enable: {default: false, does: a replica that lacks acknowledged messages can become partition leader}
    zookeeper.metadata.migration.enable: {default: false, does: a KRaft controller takes over from the brokers}
  left_out_of_store:
    minSessionTimeout: {default: -1, does: ZooKeeper's range of session timeouts is no longer 2 to 20 ticks}
    maxSessionTimeout: {default: -1, does: ZooKeeper's range of session timeouts is no longer 2 to 20 ticks}

covers: sessions, the race for the znode /controller, epochs, and stale controllers
leaves_out: the time that a new controller needs to load its metadata, and ZooKeeper's own election. A replicated store is modelled
  as Raft with an election timeout of 1 to 2 s
