# README.md explains this format.
system: mongodb
other_names: [mongo, mongod]
about: document database; the members of a replica set elect a primary
algorithm: mongodb
priorities: as in rs.conf()
terms: {leader: primary, follower: secondary}

settings:
  electionTimeoutMillis:
    about: a secondary that does not reach the primary for this long, and at random for up to 15% longer, asks for votes. A
      primary that reaches no majority for this long steps down
    unit: ms
    default: 10000
  heartbeatIntervalMillis:
    about: time between two heartbeats of a member
    unit: ms
    default: 2000
  heartbeatTimeoutSecs:
    about: a member that does not answer a heartbeat for this long counts as down
    unit: s
    default: 10
  catchUpTimeoutMillis:
    about: how long a new primary may fetch newer writes from other members before it accepts new ones; -1 is without limit
    unit: ms
    default: -1
  catchUpTakeoverDelayMillis:
    about: a secondary with newer data than a new primary asks for votes after this time; -1 is never
    unit: ms
    default: 30000
  chainingAllowed:
    about: a secondary may fetch from another secondary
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
network: {transport: tcp}

acknowledged_by: majority
# With an arbiter, the default write concern is w: 1, unless the members with data are more than a majority of the votes.
acknowledged_by_leader_if: min(arbiters, servers / 2 + 2 - (servers - arbiters)) > 0
leader_change_cost:
  time: 5s
  because: drivers must find the new primary and repeat their writes, and its cache is cold

remedies:
  - set: {mongodb.arbiters: 0}
    say: a member with data instead of the arbiter
    how: add a member with data, and let it catch up. Then make majority the default write concern (setDefaultRWConcern; in a
      sharded cluster, on a mongos), and remove the arbiter
    for: [stays_down, lost_writes, outage]
    cost: it needs the disk and the memory of a full member
    source: MongoDB's manual, "Replica Set Members"
  - set: {workload.acknowledged_by: majority}
    say: "writes with w: majority"
    how: make majority the default write concern with setDefaultRWConcern, on the primary or, in a sharded cluster, on a mongos.
      Clients that name a write concern keep theirs
    for: [lost_writes, two_writers]
    cost: each write waits for a secondary
    source: MongoDB's manual, "Rollbacks During Replica Set Failover"
  - layout: third_site
    say: one member in a third site
    for: [stays_down]
    cost: it needs a third site, and the simulation assumes the usual latency to it
    source: MongoDB's manual, "Replica Set Distribution"
  - set: {cluster.priorities: {}}
    say: equal priorities
    how: give each voting member with data the priority 1 in the replica set's configuration, unless it is hidden
    for: [stays_down, leader_changes, outage]
    cost: any member with data can be the primary, and stays it
    source: MongoDB's manual, "Adjust Priority for a Self-Managed Replica Set Member"
  - set: {cluster.nodes: "{members + 1 + members - members / 2 * 2}"}
    if: members < 7
    for: [stays_down]
    source: MongoDB's manual, "Deploy a Geographically Redundant Replica Set", an odd number of voting members

tunable: [electionTimeoutMillis, heartbeatTimeoutSecs]
change:
  where: in mongosh on the primary
  run_in: mongosh
  begin: cfg = rs.conf()
  each: cfg.settings.{name} = {value}
  end: rs.reconfig(cfg)
  meanwhile: all members take the new values with the next heartbeat, and the primary stays
  ways:
    - {if: kind=MongoDBCommunity, owner: operator, beside: [kind], section: spec.automationConfig.replicaSet.settings}
    - if: [kind=PerconaServerMongoDB, crVersion]
      say: set it in the manifest, if the operator has a field for it. The operator writes the replica set's configuration, and can undo
        a change by hand

advice:
  - {say: a replica set should have an odd number of votes, if: servers / 2 * 2 >= servers}
  - {say: a replica set has at most seven votes, if: servers > 7}
  - say: "a member with data should replace the arbiter, because the default is now w: 1, which can lose writes, and majority writes
      need every member with data"
    if: min(arbiters, servers / 2 + 2 - (servers - arbiters)) > 0
  - members in the other data centre should have a lower priority
source: repl_set_config.cpp, repl_set_config.idl and member_config.idl of MongoDB; its manual, "Replica Set Deployment Architectures"

placeholders:
  MEMBER: the host and port of the member to which the step applies
  MISSING: the missing member, as `host` in the configuration names it
  SURVIVORS: all survivors, as `host` in the configuration names them, with commas and without spaces
  ARBITER: the host and port of the new arbiter
recovery_settings:
  arbiterOnly: {default: false, does: an arbiter changes the default write concern}
  hidden: {default: false, does: a hidden or delayed member cannot lead}
  configsvr: {if: [configsvr=true, "*clusterRole=configsvr"], does: config servers can have no arbiter}
  operator:
    if: [kind=PerconaServerMongoDB, kind=MongoDBCommunity, crVersion]
    does: it undoes your changes of the configuration
recovery:
  - after: lost_quorum
    recognise:
      say: 'Too many voters are `(not reachable/healthy)`, and no member is `PRIMARY`. Or a primary is left with an arbiter, and
        majority writes hang.'
      run: ["mongosh <MEMBER> --eval 'rs.status().members.map(m => [m.name, m.stateStr, m.optimeDate])'"]
    do:
      - Bring members back, or repair the network. This loses nothing.
      - say: If a primary is left and majority writes hang, you can take the vote from the missing member, on the primary. New
          writes then have only one copy.
        run:
          - mongosh <MEMBER> --eval 'c = rs.conf(); m = c.members.find(m => m.host == "<MISSING>"); m.votes = 0; m.priority = 0;
            rs.reconfig(c)'
      - say: When that member is back, give it its vote and its old priority (here 1) again. `rs.reconfig` refuses this.
        words: When that member is back, give it its vote again, and in a second change its old priority.
        run:
          - mongosh <MEMBER> --eval 'c = rs.conf(); i = c.members.findIndex(m => m.host == "<MISSING>"); c.members[i].votes = 1;
            c.members[i].priority = 1; rs.reconfigForPSASet(i, c)'
      - "Go on only if there is no primary anywhere, and the missing members stay off. Back up the survivor with the newest data:
        stop it, copy its `dbPath`, and start it again."
      - warning: this step can roll back even majority writes.
        say: On that survivor, force a configuration that has only the survivors.
        run:
          - "mongosh <MEMBER> --eval 'c = rs.conf(); c.members = c.members.filter(m => \"<SURVIVORS>\".split(\",\").includes(m.host));
            rs.reconfig(c, {force: true})'"
      - warning: this step can roll back even majority writes.
        say: If the set had an arbiter, MongoDB can answer that this `would change the implicit default write concern`. Then start
          an empty `mongod` with the same `replSetName`, and force a configuration with it as the arbiter.
        run:
          - "mongosh <MEMBER> --eval 'c = rs.conf(); id = Math.max(...c.members.map(m => m._id)) + 1;
            c.members = c.members.filter(m => \"<SURVIVORS>\".split(\",\").includes(m.host));
            c.members.push({_id: id, host: \"<ARBITER>\", arbiterOnly: true}); rs.reconfig(c, {force: true})'"
      - After such a refusal, choose a default write concern with `setDefaultRWConcern` once the set is healthy. The error asks for
        it, but it needs a primary.
    tried_with: MongoDB 8.3.7
    tried_versions: {mongodb: "8.3"}
    depends_on: {tried: [arbiterOnly], untried: [hidden, configsvr, operator]}
    source: MongoDB's manual, "Reconfigure Self-Managed Replica Set for Unavailable Members" and "Mitigate Performance Issues
      with PSA Replica Set"
  - after: no_candidate
    recognise:
      say: A majority is reachable, but no member is `PRIMARY`. In the configuration, these members are arbiters or have the
        priority 0.
      run: ["mongosh <MEMBER> --eval 'rs.status().members.map(m => [m.name, m.stateStr, m.optimeDate])'"]
    do:
      - Bring back a member whose priority is above 0. This loses nothing. Go on only if there is no primary anywhere, and those
        members stay off.
      - "Back up the secondary with the newest data: stop it, copy its `dbPath`, and start it again."
      - warning: this step loses the writes that this secondary lacks.
        say: Give that secondary a priority. It must not be hidden or delayed.
        run:
          - "mongosh <MEMBER> --eval 'c = rs.conf(); me = db.hello().me; c.members.find(m => m.host == me).priority = 1;
            rs.reconfig(c, {force: true})'"
    tried_with: MongoDB 8.3.7
    tried_versions: {mongodb: "8.3"}
    depends_on: {untried: [hidden, operator]}
    source: MongoDB's manual, "Replica Set Elections" and "Reconfigure Self-Managed Replica Set for Unavailable Members"
  - after: two_leaders
    recognise: Two members report `isWritablePrimary`. The one with the lower `term` in its status is the old primary.
    do:
      - Keep clients away from the old primary. It cannot complete majority writes, and steps down by itself.
      - warning: this step rolls back the old primary's other new writes.
        say: Repair the network. Then look into the folder `rollback` in that member's `dbPath`.
    source: MongoDB's manual, "Replica Set Elections" and "Rollbacks During Replica Set Failover"
  - after: lost_writes
    recognise: After the old primary has rejoined, its log contains "rollback file", and its `dbPath` has new files
      `rollback/UUID/removed.TIME.bson`.
    do:
      - Copy these files before anybody resyncs the member.
      - Read them with `bsondump`, and decide for each document whether to write it again. Deletions and drops that were rolled
        back leave no file.
    source: MongoDB's manual, "Rollbacks During Replica Set Failover"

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
  show: better, import the output of `mongosh <MEMBER> --eval 'rs.conf()'`
  numbers: whole
  refused: {members.*.stateStr: "this is the output of rs.status(); import the output of rs.conf()"}
  notes:
    "replSet & !members.*": votes, priorities and timeouts are not in this file; `mongosh <MEMBER> --eval 'rs.conf()'` prints them
    "replication.replSetName & !members.*": votes, priorities and timeouts are not in this file; `mongosh <MEMBER> --eval 'rs.conf()'` prints them
    MONGODB_REPLICA_SET_MODE: this image sets priorities; `mongosh <MEMBER> --eval 'rs.conf()'` prints them
    "*replsets.%.hidden.enabled=true": hidden members vote, too, but the scenario does not count them; add `--nodes N`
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
  left_out:
    secondaryDelaySecs: {default: 0, does: this member applies and acknowledges writes late}
    slaveDelay: {default: 0, does: this member applies and acknowledges writes late}
    getLastErrorDefaults: {if: "settings.getLastErrorDefaults.w & !settings.getLastErrorDefaults.w=1",
      does: "before 5.0, writes wait for other members than usual"}
    writeConcernMajorityJournalDefault: {default: true, does: a crash of a majority can lose acknowledged writes}
    protocolVersion: {if: protocolVersion=0, does: the members elect by the old protocol without terms}
    enableElectionHandoff: {if: ["*enableElectionHandoff=false", "setParameter=enableElectionHandoff=false"],
      does: "after a clean stop, the others wait for their timeout"}
    shutdownTimeoutMillisForSignaledShutdown: {if: ["*.shutdownTimeoutMillis*", "setParameter=shutdownTimeoutMillis*"],
      does: a member that gets SIGTERM has this time instead of 15 s to hand over and to end}
    createRollbackDataFiles: {if: ["*createRollbackDataFiles=false", "setParameter=createRollbackDataFiles=false"],
      does: writes that are rolled back leave no files from which to rescue them}
    inMemory: {if: ["*storage.engine=inMemory", storageEngine=inMemory], does: this member loses its data when it stops}

covers: elections with a dry run, priorities as in rs.conf() (0 never leads), catch-up, handover at a clean stop, and arbiters
leaves_out: members that are hidden, delayed or without a vote, and initial sync
