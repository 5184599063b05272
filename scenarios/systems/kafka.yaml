# README.md explains this format.
system: kafka
title: Kafka
about: event streaming platform; its KRaft quorum elects the active controller
versions: ["3.3", "3.7", "3.9", "4.0", "4.1", "4.2", "4.3", "4.4"]
default_version: "4.1"
instead: {zookeeper.session.timeout.ms: kafka_zookeeper}
algorithm: kraft
terms: {leader: active controller, term: epoch}

settings:
  controller.quorum.election.timeout.ms:
    about: how long a controller without a known leader waits before it starts an election, randomized up to twice this value
    unit: ms
    default: 1000
  controller.quorum.fetch.timeout.ms:
    about: time without a successful fetch from the leader after which a controller starts an election. Since 3.7, a leader resigns
      if it gets no fetches from a majority for 1.5 times this value
    unit: ms
    default: 2000
  controller.quorum.election.backoff.max.ms:
    about: the successors of a leader that resigns wait for up to half of this time. Up to version 4.0, it is also the maximum backoff
      after a lost election
    unit: ms
    default: 1000
  controller.quorum.request.timeout.ms:
    about: how long a controller waits for the response to a request
    unit: ms
    default: 2000
  controller.quorum.retry.backoff.ms:
    about: backoff after a failed request
    unit: ms
    default: 20
  metadata.max.idle.interval.ms:
    about: how often an idle leader writes a no-op record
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
  request_failures: true
  update_voter: {"3.3": false, "4.1": true}
  repeat_begin_epoch: {"3.3": false, "3.9": true}
  begin_epoch_to_all: {"3.3": true, "4.2": false}
  millisecond_clock: true
  handling_time: 0ms..10ms
  pre_vote: {"3.3": false, "4.0": true}
  check_quorum: {"3.3": false, "3.7": true}
  lost_election: {"3.3": kafka_4.0, "4.1": wait}
  early_high_watermark: {"3.3": false, "4.1": true}
network: {transport: tcp, keep_alive: 35s} # Kafka's own timeouts, of up to 30 s, close a connection first

outage_stops: metadata changes
crash_error: "The p50 is uncertain, so plan with the p99: differences of a few milliseconds decide whether the vote splits.
  The median jumps with the share of split votes, so for real Kafka, the predicted one was up to 31 % too short."
leader_change_cost:
  time: 1s
  because: standby controllers have the metadata in memory, so brokers only have to find the new controller

remedies:
  - version: "3.7"
    for: [stays_down, two_writers, outage]
    cost: all controllers need the upgrade, which makes a leader resign when it loses quorum
    source: KAFKA-15489
  - version: "4.0"
    for: [leader_changes, outage]
    cost: all controllers need the upgrade, which adds pre-vote
    source: KIP-996
  - version: "4.1"
    for: [stays_down, outage]
    cost: all controllers need the upgrade, which stops candidates from backing off in lockstep
    source: KAFKA-18345
  - set: {cluster.nodes: "{members + 1 + members - members / 2 * 2}"}
    if: members < 5
    for: [stays_down]
    cost: only a dynamic quorum (since 3.9) can add controllers; one with controller.quorum.voters is static
    source: Kafka documentation, "KRaft", three or five controllers

shortest_timeout: {value: 1000, source: Kafka's draft KIP-1236 proposes it as the minimum}
tunable: [controller.quorum.fetch.timeout.ms + controller.quorum.election.timeout.ms, controller.quorum.fetch.timeout.ms]
timing:
  controller.quorum.fetch.timeout.ms: {}
  controller.quorum.election.timeout.ms: {sensible: 500..5000, share: 0..1/2}
change:
  where: in server.properties of every controller
  then: restart one controller at a time, the active one last, keeping its log directories. Before each restart, wait until all
    controllers have caught up with the active one and, if they are brokers too, until no partition is under-replicated
  each: "{name}={value}"
  meanwhile: controllers with a shorter fetch timeout start elections earlier, and can depose an active controller that is merely
    slow
  ways:
    - {if: [kind=Kafka, kind=KafkaNodePool], owner: operator, section: spec.kafka.config}
    - {beside: [process.roles, controller.quorum.voters], as: [key, variable]}

advice:
  - say: controller.quorum.fetch.timeout.ms should be at least twice the 500 ms for which an active controller can hold a fetch
    if: controller.quorum.fetch.timeout.ms < 1000ms
  - {say: a cluster should have three or five controllers, if: servers < 3}
  - {say: a cluster should have at most five controllers, if: servers > 5}
source: QuorumConfig, KRaftConfigs and KafkaRaftClient of Kafka 3.8 to 4.1; KIP-996; KIP-1166; KAFKA-15489; KAFKA-16926;
  KAFKA-18345; docs/ops.html

placeholders: {CONTROLLER: "the host and port of a running controller, such as 10.0.0.1:9093"}
recovery_settings:
  secure listener:
    if: ["*security.protocol.map=*CONTROLLER:S*", "*SECURITY_PROTOCOL_MAP=*CONTROLLER:S*"]
    does: without its TLS or SASL options, the command also fails on a healthy cluster
  operator: {if: [kind=Kafka, kind=KafkaNodePool], does: it blocks the controller port for other programs}
recovery:
  - after: lost_quorum
    recognise:
      say: "This command keeps failing, and no controller reports `leader` in the metric `current-state` of
        `kafka.server:type=raft-metrics`. Do not trust `current-leader`: it can still name the dead leader."
      words: "No controller reports `leader` in the metric `current-state` of `kafka.server:type=raft-metrics`. Do not trust
        `current-leader`: it can still name the dead leader."
      run: [kafka-metadata-quorum.sh --bootstrap-controller <CONTROLLER> describe --status]
    do:
      - Bring controllers back with their metadata directories, or repair the network, until quorum is restored. This loses no data.
        The quorum status then shows a `LeaderId`.
      - Before you try anything else, back up the metadata directory of each surviving controller.
      - warning: empty controllers can elect a leader that lacks committed metadata.
        say: Do not format a controller while a majority of the controllers is unavailable. Kafka documents no procedure for
          permanent quorum loss.
    tried_with: Kafka 4.4.0
    tried_versions: {kafka: "4.4"}
    depends_on: {untried: [secure listener, operator]}
    source: Kafka documentation, "KRaft" and "Replace KRaft Controller Disk"
  - after: two_leaders
    recognise: Two controllers report `ActiveControllerCount` 1; the one with the lower `current-epoch` in
      `kafka.server:type=raft-metrics` is stale.
    do: "Repair the network, or stop the stale controller: it cannot commit anything, but it can serve stale metadata. Since 3.7, it
      resigns automatically."
    source: KAFKA-15489; Kafka documentation, "Monitoring"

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
  whole_if: ["process.roles & listeners & log.dirs & !@image"]
  must_fit:
    - {required: [controller.listener.names], if: ["process.roles & listeners", "process.roles & log.dirs"], kind: address}
    - {required: [listeners], if: "process.roles & log.dirs & !@image", kind: address}
    - {required: [node.id, broker.id], if: "process.roles & listeners & log.dirs & !@image", asks: true, kind: identity}
    - required: [controller.quorum.voters, controller.quorum.bootstrap.servers]
      if: "process.roles & listeners & log.dirs & !@image"
      say: "`controller.quorum.voters` or `controller.quorum.bootstrap.servers`"
      kind: membership
    - {schemes: [controller.listener.names], at: listeners, kind: address}
    - {listed: [node.id], kind: membership}
    - {different: [node.id], kind: identity}
    - {equal: [controller.quorum.voters], kind: membership, if_new: true}
    - {equal: [CLUSTER_ID, KAFKA_CLUSTER_ID, KAFKA_KRAFT_CLUSTER_ID], kind: identity, if_new: true}
  left_out:
    controller.quorum.append.linger.ms: {default: 25, does: the leader waits this long before it flushes writes to disk}
    controller.quorum.auto.join.enable: {default: false, does: a controller adds itself to the voters at startup}
    broker.session.timeout.ms: {default: 9000, does: the partitions of an unresponsive broker get new leaders after this time}
    unclean.leader.election.enable: {default: false, does: a replica that lacks acknowledged messages can become partition leader}

covers: the election of the active controller, pre-vote, resignation, and the no-op records of an idle leader
leaves_out: ZooKeeper, which Kafka up to 3.9 can use instead. If the section has the setting zookeeper.session.timeout.ms, it means
  the system kafka_zookeeper. Also broker-only nodes, changes of the voter set, and snapshots. If freezes or partitions of the
  leader follow each other within minutes, the model splits about half as many votes as real Kafka. One handshake connects both
  directions, so after a long partition of all controllers, the model recovers about 1 s early
