# README.md explains this format.
system: kafka
about: log of events; its controllers elect the active one among them (KRaft)
versions: ["3.3", "3.7", "3.9", "4.0", "4.1"]
instead: {zookeeper.session.timeout.ms: kafka_zookeeper}
algorithm: kraft
terms: {leader: active controller, term: epoch}

settings:
  controller.quorum.election.timeout.ms:
    about: a controller that knows no leader waits for this long, and at random for up to twice as long, before it asks for
      votes
    unit: ms
    default: 1000
  controller.quorum.fetch.timeout.ms:
    about: a controller that could not fetch from the leader for this long asks for votes. From 3.7 on, a leader resigns if no majority
      has fetched for one and a half times as long
    unit: ms
    default: 2000
  controller.quorum.election.backoff.max.ms:
    about: longest wait after a lost election, up to version 4.0
    unit: ms
    default: 1000
  controller.quorum.request.timeout.ms:
    about: how long a controller waits for the answer to a request
    unit: ms
    default: 2000
  controller.quorum.retry.backoff.ms:
    about: wait after a failed fetch
    unit: ms
    default: 20
  metadata.max.idle.interval.ms:
    about: how often an idle leader writes a record without data
    unit: ms
    default: 500

options:
  election_timeout: "{controller.quorum.election.timeout.ms}"
  fetch_timeout: "{controller.quorum.fetch.timeout.ms}"
  election_backoff_max: "{controller.quorum.election.backoff.max.ms}"
  request_timeout: "{controller.quorum.request.timeout.ms}"
  retry_backoff: "{controller.quorum.retry.backoff.ms}"
  max_idle_interval: "{metadata.max.idle.interval.ms}"
  stop_delay: 200ms
  connections: true
  pre_vote: {"3.3": false, "4.0": true}
  check_quorum: {"3.3": false, "3.7": true}
  lost_election: {"3.3": kafka_4.0, "4.1": wait}
  early_high_watermark: {"3.3": false, "4.1": true}
network: {transport: tcp}

outage_stops: changes of metadata
crash_error: "The usual time can be too long: Conclave predicts too many split votes. Beside real Kafka 4.0 and 4.1, its median was up
  to 72 % too long."
leader_change_cost:
  time: 1s
  because: standby controllers have the metadata in memory, so brokers only have to find the new controller

remedies:
  - version: "3.7"
    for: [stays_down, two_writers, outage]
    cost: all controllers need the upgrade, with which a leader without a majority resigns
    source: KAFKA-15489
  - version: "4.0"
    for: [leader_changes, outage]
    cost: all controllers need the upgrade, which brings pre-vote
    source: KIP-996
  - version: "4.1"
    for: [stays_down, outage]
    cost: all controllers need the upgrade, with which candidates no longer back off in step
    source: KAFKA-18345
  - set: {cluster.nodes: "{members + 1 + members - members / 2 * 2}"}
    if: members < 5
    for: [stays_down]
    cost: only a dynamic quorum (from 3.9 on) can add controllers; one with controller.quorum.voters is static
    source: Kafka's manual, "KRaft", three or five controllers

shortest_timeout: {value: 1000, source: Kafka's draft KIP-1236 proposes it as the minimum}
tunable: [controller.quorum.fetch.timeout.ms + controller.quorum.election.timeout.ms, controller.quorum.fetch.timeout.ms]
change:
  where: in server.properties of every controller
  then: restart one controller at a time, the active one last. Before the next one, wait until it has caught up with the active one
  each: "{name}={value}"
  meanwhile: controllers with a shorter fetch timeout ask for votes earlier, and can replace an active controller that is only slow
  ways:
    - {if: [kind=Kafka, kind=KafkaNodePool], owner: operator, section: spec.kafka.config}
    - {beside: [process.roles, controller.quorum.voters], as: [key, variable]}

advice:
  - say: controller.quorum.fetch.timeout.ms should be at least twice the 500 ms for which an active controller can hold a fetch
    if: controller.quorum.fetch.timeout.ms < 1000ms
  - {say: a cluster should have three or five controllers, if: servers < 3}
  - {say: a cluster should have at most five controllers, if: servers > 5}
source: QuorumConfig, KRaftConfigs and KafkaRaftClient of Kafka 3.8 to 4.1; KIP-996; KIP-1166; KAFKA-15489; KAFKA-18345; docs/ops.html

placeholders: {CONTROLLER: "the host and port of a controller that runs, such as 10.0.0.1:9093"}
recovery_settings:
  secure listener:
    if: ["*security.protocol.map=*CONTROLLER:S*", "*SECURITY_PROTOCOL_MAP=*CONTROLLER:S*"]
    does: without its options for TLS or SASL, the command also fails on a healthy cluster
  operator: {if: [kind=Kafka, kind=KafkaNodePool], does: it closes the controllers' port to other programs}
recovery:
  - after: lost_quorum
    recognise:
      say: "This command keeps failing, and the metric `current-state` of `kafka.server:type=raft-metrics` is `leader` on no
        controller. Do not trust `current-leader`: it can still name the dead leader."
      words: "The metric `current-state` of `kafka.server:type=raft-metrics` is `leader` on no controller. Do not trust
        `current-leader`: it can still name the dead leader."
      run: [kafka-metadata-quorum.sh --bootstrap-controller <CONTROLLER> describe --status]
    do:
      - Bring controllers back with their metadata directories, or repair the network, until a majority is connected. This loses
        nothing. The status of the quorum then names a `LeaderId`.
      - Before you try anything else, copy the metadata directory of each controller that is left.
      - warning: empty controllers can elect a leader that lacks committed metadata.
        say: Do not format a controller while the majority is away. The manual has no procedure for a majority that is lost for
          good.
    tried_with: Kafka 4.4.0
    tried_versions: {kafka: "4.4"}
    depends_on: {untried: [secure listener, operator]}
    source: Kafka's manual, "KRaft" and "Replace KRaft Controller Disk"
  - after: two_leaders
    recognise: Two controllers report `ActiveControllerCount` 1; the one with the lower `current-epoch` in
      `kafka.server:type=raft-metrics` is the old one.
    do: "Repair the network, or stop the old controller: it cannot commit anything, but it can serve stale metadata. From 3.7
      on, it resigns by itself."
    source: KAFKA-15489; Kafka's manual, "Monitoring"

import:
  known_by: [process.roles, "controller.quorum.* & !zookeeper.connect", "controller.quorum.voters & !zookeeper.connect",
    kind=KafkaNodePool, "kind=Kafka & !spec.zookeeper.*"]
  programs: ["kafka-server-start*"]
  images: [kafka, kafka-native, cp-kafka, cp-server, cp-enterprise-kafka]
  tools: ["@program=kafka-topics*", "@program=kafka-configs*", "@program=kafka-console-*", "@program=cub"]
  variables: [KAFKA_CFG_, KAFKA_]
  version: ["@tag", spec.kafka.version]
  tags:
    "@image=*confluentinc/*": {"7.*": "3.*", "8.*": "4.*"}
    "@image=*wurstmeister/*": {"2.#-*": "*"}
    "@image=*strimzi/*": {"0.#.#-kafka-*": "*", "latest-kafka-*": "*"}
    "@image=*debezium/*": {"*": unknown}
  named_by: [metadata.labels.strimzi.io/cluster, metadata.name]
  own_name: [node.id, broker.id]
  shared: ["spec.kafka.config.*"]
  numbers: whole
  votes_if: ["process.roles=*controller*", spec.roles=controller]
  who_votes: only servers with the role `controller` vote; Strimzi has them in a KafkaNodePool
  members: {controller.quorum.voters: name@address, initial-controllers: name@address}
  count: [spec.replicas]
  joins: [controller.quorum.bootstrap.servers]
  lists: all
  nodes_are: controllers
  show: "`kafka-metadata-quorum.sh --bootstrap-controller <CONTROLLER> describe --status` lists them"
  writes: 100ms
  defaults:
    "@image=*apache/*": usual
    "@image=*confluentinc/*": usual
    "@image=*bitnami*/*": usual
    "@image=*wurstmeister/*": usual
    "@image=*strimzi/*": usual
  minor: [controller.quorum.election.backoff.max.ms, controller.quorum.request.timeout.ms,
    controller.quorum.retry.backoff.ms, metadata.max.idle.interval.ms]
  outage: 3 * controller.quorum.fetch.timeout.ms
  addresses: [advertised.listeners, listeners]
  must_fit:
    - {different: [node.id], kind: identity}
    - {equal: [controller.quorum.voters], kind: membership, if_new: true}
    - {equal: [CLUSTER_ID, KAFKA_CLUSTER_ID, KAFKA_KRAFT_CLUSTER_ID], kind: identity, if_new: true}
  left_out:
    controller.quorum.append.linger.ms: {default: 25, does: the leader waits for this time before it writes to its disk}
    controller.quorum.auto.join.enable: {default: false, does: a controller that starts adds itself to the voters}
    broker.session.timeout.ms: {default: 9000, does: the partitions of a silent broker get new leaders after this time}
    unclean.leader.election.enable: {default: false, does: a replica that lacks acknowledged messages can lead a partition}

covers: the election of the active controller, pre-vote, resignation, and the records of an idle leader
leaves_out: ZooKeeper, which Kafka up to 3.9 can use instead. If the section has the setting zookeeper.session.timeout.ms, it
  means the system kafka_zookeeper. Also brokers that are no controllers, changes of the voters, and snapshots
