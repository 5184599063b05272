# README.md explains this format.
system: mongodb
title: MongoDB
other_names: [mongo, mongod]
about: document database; the members of a replica set elect a primary
algorithm: mongodb
priorities: as in rs.conf()
terms: {leader: primary, follower: secondary}

settings:
  electionTimeoutMillis:
    about: time without contact with the primary after which a secondary calls an election, plus a random offset of up to 15%. A
      primary that cannot reach a majority for this long steps down
    unit: ms
    default: 10000
  heartbeatIntervalMillis:
    about: interval between a member's heartbeats
    unit: ms
    default: 2000
  heartbeatTimeoutSecs:
    about: a member that does not respond to a heartbeat within this time is marked as down
    unit: s
    default: 10
  catchUpTimeoutMillis:
    about: how long a new primary may catch up with more recent members before it accepts writes; -1 means no limit
    unit: ms
    default: -1
  catchUpTakeoverDelayMillis:
    about: how long a secondary that is ahead of a new primary waits before it calls an election; -1 means never
    unit: ms
    default: 30000
  chainingAllowed:
    about: a secondary may replicate from another secondary
    default: true

refuses:
  - {if: electionTimeoutMillis < 1ms, because: electionTimeoutMillis must be at least 1}
  - {if: heartbeatIntervalMillis < 1ms, because: heartbeatIntervalMillis must be at least 1}
  - {if: heartbeatTimeoutSecs / 1s * 1s < heartbeatTimeoutSecs, because: heartbeatTimeoutSecs must be a whole number}
  - {if: heartbeatTimeoutSecs < 1s, because: heartbeatTimeoutSecs must be at least 1}
  - {if: catchUpTimeoutMillis + 1ms < 0ms, because: catchUpTimeoutMillis must be at least -1}
  - {if: catchUpTakeoverDelayMillis + 1ms < 0ms, because: catchUpTakeoverDelayMillis must be at least -1}

options:
  election_timeout: "{electionTimeoutMillis}"
  heartbeat_interval: "{heartbeatIntervalMillis}"
  heartbeat_timeout: "{heartbeatTimeoutSecs}"
  catchup_timeout: "{catchUpTimeoutMillis}"
  catchup_takeover_delay: "{catchUpTakeoverDelayMillis}"
  chaining: "{chainingAllowed}"
  keep_sync_source: true
  update_position_timeout: 30s
  close_on_timeout: true
# The connection pool gives an attempt to connect up after 20 s (kDefaultRefreshTimeout).
network: {transport: tcp, keep_alive: 20s}

acknowledged_by: majority
# With an arbiter, the default write concern is w: 1, unless the members with data are more than a majority of the votes.
acknowledged_by_leader_if: min(arbiters, servers / 2 + 2 - (servers - arbiters)) > 0
leader_change_cost:
  time: 5s
  because: drivers must find the new primary and retry their writes, and its cache is cold

remedies:
  - set: {mongodb.arbiters: 0}
    say: a data-bearing member instead of the arbiter
    how: add a data-bearing member, and let it catch up. Then make majority the default write concern (setDefaultRWConcern; in a
      sharded cluster, on a mongos), and remove the arbiter
    for: [stays_down, lost_writes, outage]
    cost: it needs the disk and the memory of a full member
    source: MongoDB documentation, "Replica Set Members"
  - set: {workload.acknowledged_by: majority}
    say: "writes with w: majority"
    how: make majority the default write concern with setDefaultRWConcern, on the primary or, in a sharded cluster, on a mongos.
      Clients that specify a write concern keep theirs
    for: [lost_writes, two_writers]
    cost: each write waits for a secondary
    source: MongoDB documentation, "Rollbacks During Replica Set Failover"
  - layout: third_site
    say: one member in a third site
    for: [stays_down]
    cost: it needs a third site, whose links are simulated with the default `network.latency`
    source: MongoDB documentation, "Replica Set Distribution"
  - set: {cluster.priorities: {}}
    say: equal priorities
    how: set priority 1 for each data-bearing voting member in the replica set configuration, unless it is hidden
    for: [stays_down, leader_changes, outage]
    cost: any data-bearing member can become the primary, with no failback
    source: MongoDB documentation, "Adjust Priority for a Self-Managed Replica Set Member"
  - set: {cluster.nodes: "{members + 1 + members - members / 2 * 2}"}
    if: members < 7
    for: [stays_down]
    source: MongoDB documentation, "Deploy a Geographically Redundant Replica Set", an odd number of voting members

tunable: [electionTimeoutMillis, heartbeatTimeoutSecs]
timing:
  electionTimeoutMillis: {}
  heartbeatIntervalMillis: {share: 0..1/4}
change:
  where: in mongosh on the primary
  run_in: mongosh
  begin: cfg = rs.conf()
  each: cfg.settings.{name} = {value}
  end: rs.reconfig(cfg)
  meanwhile: all members apply the new values with the next heartbeat, and the primary does not change
  ways:
    - {if: kind=MongoDBCommunity, owner: operator, beside: [kind], section: spec.automationConfig.replicaSet.settings}
    - if: [kind=PerconaServerMongoDB, crVersion]
      say: set it in the manifest, if the operator has a field for it. The operator manages the replica set configuration, and can
        revert manual changes

advice:
  - {say: a replica set should have an odd number of voting members, if: servers / 2 * 2 >= servers}
  - {say: a replica set can have at most seven voting members, if: servers > 7}
  - say: "a data-bearing member should replace the arbiter, because the default is now w: 1, which can lose writes, and majority
      writes need every data-bearing member"
    if: min(arbiters, servers / 2 + 2 - (servers - arbiters)) > 0
  - members in the other data centre should have a lower priority
source: repl_set_config.cpp, repl_set_config.idl and member_config.idl of MongoDB; its documentation, "Replica Set Deployment
  Architectures"

placeholders:
  MEMBER: the host and port of the member to which the step applies
  MISSING: the `host` of the unavailable member in the replica set configuration
  SURVIVORS: the `host` of each surviving member in the replica set configuration, separated by commas without spaces
  ARBITER: the host and port of the new arbiter
recovery_settings:
  arbiterOnly: {default: false, does: an arbiter changes the default write concern}
  hidden: {default: false, does: a hidden or delayed member cannot become primary}
  configsvr: {if: [configsvr=true, "*clusterRole=configsvr"], does: a config server replica set cannot have an arbiter}
  operator:
    if: [kind=PerconaServerMongoDB, kind=MongoDBCommunity, crVersion]
    does: it reverts your configuration changes
recovery:
  - after: lost_quorum
    recognise:
      say: Too many voting members are `(not reachable/healthy)`, and no member is `PRIMARY`. Or only a primary and an arbiter
        remain, and majority writes hang.
      run: ["mongosh <MEMBER> --eval 'rs.status().members.map(m => [m.name, m.stateStr, m.optimeDate])'"]
    do:
      - Bring members back, or repair the network. This loses no data.
      - say: If there is still a primary and majority writes hang, you can make the unavailable member non-voting; do this on the
          primary. New writes then exist on only one member.
        run:
          - mongosh <MEMBER> --eval 'c = rs.conf(); m = c.members.find(m => m.host == "<MISSING>"); m.votes = 0; m.priority = 0;
            rs.reconfig(c)'
      - say: When that member is back, restore its vote and its previous priority (here 1). `rs.reconfig` rejects this change.
        words: When that member is back, restore its vote, and then its previous priority in a second reconfiguration.
        run:
          - mongosh <MEMBER> --eval 'c = rs.conf(); i = c.members.findIndex(m => m.host == "<MISSING>"); c.members[i].votes = 1;
            c.members[i].priority = 1; rs.reconfigForPSASet(i, c)'
      - "Continue only if there is no primary anywhere, and the unavailable members stay down. Back up the surviving member with the
        most recent data: stop it, copy its `dbPath`, and start it again."
      - warning: this step can roll back even majority-committed writes.
        say: On that member, force a reconfiguration that keeps only the survivors.
        run:
          - "mongosh <MEMBER> --eval 'c = rs.conf(); c.members = c.members.filter(m => \"<SURVIVORS>\".split(\",\").includes(m.host));
            rs.reconfig(c, {force: true})'"
      - warning: this step can roll back even majority-committed writes.
        say: If the set had an arbiter, MongoDB can reject this because it `would change the implicit default write concern`. Then
          start an empty `mongod` with the same `replSetName`, and force a reconfiguration with it as the arbiter.
        run:
          - "mongosh <MEMBER> --eval 'c = rs.conf(); id = Math.max(...c.members.map(m => m._id)) + 1;
            c.members = c.members.filter(m => \"<SURVIVORS>\".split(\",\").includes(m.host));
            c.members.push({_id: id, host: \"<ARBITER>\", arbiterOnly: true}); rs.reconfig(c, {force: true})'"
      - If you got that error, set a default write concern with `setDefaultRWConcern` once the set is healthy. The error message
        asks for this, but it requires a primary.
    tried_with: MongoDB 8.3.7
    tried_versions: {mongodb: "8.3"}
    depends_on: {tried: [arbiterOnly], untried: [hidden, configsvr, operator]}
    source: MongoDB documentation, "Reconfigure Self-Managed Replica Set for Unavailable Members" and "Mitigate Performance Issues
      with PSA Replica Set"
  - after: no_candidate
    recognise:
      say: A majority is reachable, but no member is `PRIMARY`. In the configuration, the reachable members are arbiters or have
        priority 0.
      run: ["mongosh <MEMBER> --eval 'rs.status().members.map(m => [m.name, m.stateStr, m.optimeDate])'"]
    do:
      - Bring back a member whose priority is above 0. This loses no data. Continue only if there is no primary anywhere, and those
        members stay down.
      - "Back up the secondary with the most recent data: stop it, copy its `dbPath`, and start it again."
      - warning: this step loses the writes that this secondary has not replicated.
        say: Give that secondary a priority above 0. It must not be hidden or delayed.
        run:
          - "mongosh <MEMBER> --eval 'c = rs.conf(); me = db.hello().me; c.members.find(m => m.host == me).priority = 1;
            rs.reconfig(c, {force: true})'"
    tried_with: MongoDB 8.3.7
    tried_versions: {mongodb: "8.3"}
    depends_on: {untried: [hidden, operator]}
    source: MongoDB documentation, "Replica Set Elections" and "Reconfigure Self-Managed Replica Set for Unavailable Members"
  - after: two_leaders
    recognise: Two members report `isWritablePrimary`. The one with the lower `term` in its status is the stale primary.
    do:
      - Keep clients away from the stale primary. It cannot complete majority writes, and steps down automatically.
      - warning: this step rolls back the other new writes that the stale primary has accepted.
        say: Repair the network. Then inspect the `rollback` directory in that member's `dbPath`.
    source: MongoDB documentation, "Replica Set Elections" and "Rollbacks During Replica Set Failover"
  - after: lost_writes
    recognise: After the old primary has rejoined, its log contains "rollback file", and its `dbPath` has new files
      `rollback/UUID/removed.TIME.bson`.
    do:
      - Copy these files before anybody resyncs the member.
      - Read them with `bsondump`, and decide for each document whether to reapply it. Rolled-back deletions and drops leave no
        file.
    source: MongoDB documentation, "Rollbacks During Replica Set Failover"

import:
  programs: [mongod]
  images: [mongo, mongodb, "mongodb-*-server", percona-server-mongodb]
  known_by: ["members.#.host", "members.*.stateStr", settings.electionTimeoutMillis, settings.heartbeatIntervalMillis, replSet,
    replication.replSetName, MONGODB_REPLICA_SET_MODE, kind=PerconaServerMongoDB, kind=MongoDBCommunity, replsets.%.size & crVersion]
  hints: [storage.dbPath, net.port, "systemLog.*", "members.#.priority"]
  tools: ["@program=mongos", "@program=mongosh", "@program=mongo"]
  sections: [settings, "*replicaSet.settings"]
  shared: ["settings.*"]
  version: ["@tag"]
  mentions: [priority, votes, rs.remove]
  elections: ["spec.replsets.%.*", "spec.sharding.*ReplSet.*", "replsets.%.*"]
  named_by: [_id, replSet, replication.replSetName, MONGODB_REPLICA_SET_NAME, metadata.name]
  votes_if: ["members.*", "settings.*", replSet, replication.replSetName, MONGODB_REPLICA_SET_MODE, kind, crVersion]
  who_votes: only the members of a replica set vote
  members: {"members.#.host": address}
  priorities: members.#.priority
  last: {arbiters: members.#.arbiterOnly}
  last_if: ["*replsets.%.arbiter.enabled=true", spec.arbiters=1, MONGODB_REPLICA_SET_MODE=arbiter]
  without: {"members.#.votes": 0}
  count: [spec.replsets.%.size, spec.sharding.configsvrReplSet.size, spec.members, replsets.%.size]
  show: preferably, import the output of `mongosh <MEMBER> --eval 'rs.conf()'`
  numbers: whole
  refused: {members.*.stateStr: "this is the output of rs.status(); import the output of rs.conf()"}
  notes:
    "replSet & !members.*": votes, priorities and timeouts are not in this file; `mongosh <MEMBER> --eval 'rs.conf()'` prints them
    "replication.replSetName & !members.*": votes, priorities and timeouts are not in this file; `mongosh <MEMBER> --eval 'rs.conf()'` prints them
    MONGODB_REPLICA_SET_MODE: this image sets priorities; `mongosh <MEMBER> --eval 'rs.conf()'` prints them
    "*replsets.%.hidden.enabled=true": hidden members also vote, but the scenario does not count them; add `--nodes N`
  writes: 250ms
  elsewhere_if: ["replSet & !members.*", "replication.replSetName & !members.*", MONGODB_REPLICA_SET_MODE]
  minor: [catchUpTimeoutMillis, catchUpTakeoverDelayMillis, chainingAllowed]
  outage: 2 * electionTimeoutMillis
  voters_max: 7
  addresses: [net.bindIp, bind_ip]
  own_port: [net.port, port]
  must_fit:
    - {equal: [replication.replSetName, replSet], kind: identity, if_new: true}
    - {equal: [MONGODB_REPLICA_SET_KEY], kind: auth}
    - {not_loopback: [net.bindIp, bind_ip], default: {replication.replSetName: localhost, replSet: localhost}, kind: address,
      unless: [net.bindIpAll=true, bind_ip_all, "@image"]}
    - {not_loopback: ["members.#.host"], say: the list of members, kind: address}
  left_out:
    secondaryDelaySecs: {default: 0, does: this member applies and acknowledges writes late}
    slaveDelay: {default: 0, does: this member applies and acknowledges writes late}
    getLastErrorDefaults: {if: "settings.getLastErrorDefaults.w & !settings.getLastErrorDefaults.w=1",
      does: "before 5.0, it changes the default write concern"}
    writeConcernMajorityJournalDefault: {default: true, does: a crash of a majority can lose acknowledged writes}
    protocolVersion: {if: protocolVersion=0, does: "the members use the old election protocol, which has no terms"}
    enableElectionHandoff: {if: ["*enableElectionHandoff=false", "setParameter=enableElectionHandoff=false"],
      does: "after a clean shutdown, the secondaries wait for their election timeout"}
    shutdownTimeoutMillisForSignaledShutdown: {if: ["*.shutdownTimeoutMillis*", "setParameter=shutdownTimeoutMillis*"],
      does: "a member that gets SIGTERM has this long, instead of 15 s, to hand over and exit"}
    createRollbackDataFiles: {if: ["*createRollbackDataFiles=false", "setParameter=createRollbackDataFiles=false"],
      does: a rollback leaves no files from which to recover the writes}
    inMemory: {if: ["*storage.engine=inMemory", storageEngine=inMemory], does: this member loses its data when it stops}

covers: elections with a dry run, priorities as in rs.conf() (0 never becomes primary), catch-up, election handoff at a clean
  shutdown, chained replication, and arbiters
leaves_out: hidden, delayed and non-voting members, and initial sync
