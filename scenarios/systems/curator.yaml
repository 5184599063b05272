# README.md explains this format.
system: curator
title: Curator
about: Java library whose LeaderLatch elects a leader through ZooKeeper
algorithm: zookeeper_recipe

settings:
  sessionTimeoutMs:
    about: time without heartbeats after which ZooKeeper expires a session; ZooKeeper allows 2 to 20 ticks, so the default becomes
      40 s
    other_names: [curator-default-session-timeout]
    unit: ms
    default: 60000
    from: session_timeout
  tickTime:
    about: tick length of the ZooKeeper servers
    unit: ms
    default: 2000

options:
  session_timeout: "{max(2 * tickTime, min(20 * tickTime, sessionTimeoutMs))}"
  tick_time: "{tickTime}"
  on_disconnect: stop
# ZooKeeper does not use TCP's keep-alive. A client closes a connection that is silent for two thirds of its session.
network: {transport: tcp, keep_alive: "{max(1ms, max(2 * tickTime, min(20 * tickTime, sessionTimeoutMs)) * 2 / 3)}"}

outage_stops: the work that only the leader does
leader_change_cost:
  time: 5s
  because: the application stops its work on the old leader, and starts it on the new one

remedies:
  - set: {workload.guard: fencing}
    say: fencing
    for: [two_writers]
    cost: the program and every resource that it writes to must support the token
    how: after becoming the leader, read the czxid of the znode that getLastPathIsLeader names; if that znode is gone, you no longer
      lead. Send the czxid as a fencing token with each write, and make the resource reject any token below the highest that it has
      seen. Do not use getOurPath, which names a newer znode than the leader's after your session has expired. The znode's sequence
      number is no token either, because it begins at 0 again after ZooKeeper has removed the empty latch path
    source: Kleppmann 2016, "How to do distributed locking"
  - set: {curator.on_disconnect: stop}
    for: [two_writers]
    how: use the default StandardConnectionStateErrorPolicy
  - set: {curator.on_disconnect: act}
    for: [outage, leader_changes]
    cost: a partitioned leader can still act when its session has expired
    how: build the client with connectionStateErrorPolicy(new SessionConnectionStateErrorPolicy())

shortest_timeout: {value: 20000, source: Apache Storm ships it}
longest_timeout: {value: 180000, source: HBase shipped it up to version 0.94}
tunable: [sessionTimeoutMs]
timing:
  sessionTimeoutMs: {usual: 20000}
  tickTime: {share: 1/20..1/2}
change:
  where: in the program, with CuratorFrameworkFactory.builder(); then restart one instance at a time
  each: ".{name}({value})"
  meanwhile: each instance has its own timeout, so mixed values have no side effects

source: CuratorFrameworkFactory, LeaderLatch and ConnectionStateManager of Curator 5.9; ZooKeeper Administrator's Guide

recovery:
  - after: no_store
    recognise: 'The instances log "State change: SUSPENDED" and later "State change: LOST", but no "State change: RECONNECTED".'
    do:
      - "Bring a majority of the ZooKeeper servers back with their data, or repair the network. The latches then elect a leader
        automatically; do not start the leader's work manually in the meantime. Never start a majority with empty data directories:
        it can elect an empty leader. Continue only if quorum is permanently lost."
      - Keep the surviving servers running, and back up their `dataDir` and `dataLogDir`. A snapshot file alone is not enough,
        because the newest writes are only in the transaction log.
      - warning: this step loses the writes that only the lost servers had, and those servers must stay down.
        say: "Replace the lost servers with empty ones with the same address and `myid`. Start only as many as the survivors need
          for a quorum: one, in an ensemble of three. Wait until it is a follower, then start the next one."
    source: LeaderLatch and ConnectionStateManager of Curator; its documentation, "Tech Note 14"; ZooKeeper documentation, "Data
      File Management"
  - after: no_candidate
    recognise: ZooKeeper responds, but the latch path has no children.
    do: Start an instance on a healthy machine. It becomes the leader as soon as its znode is the first under that path.
    source: LeaderLatch of Curator
  - after: two_leaders
    recognise: 'After a long pause, an instance logs "State change: SUSPENDED" or "State change: LOST" only after another instance
      has become the leader.'
    do:
      - Terminate the stale leader if it does not stop its work.
      - Check what both instances did during the overlap.
      - Keep pauses, such as garbage collections, shorter than the session timeout.
    source: Curator documentation, "Tech Note 10"

import:
  known_by: ["*curator.*onnect*", "*curator.*ession*", curator-default-session-timeout]
  names: {"*curator.session-timeout-ms": sessionTimeoutMs}
  mentions: [session-timeout]
  nodes_are: instances of the application
  store: [zookeeper]
  from_store: tickTime
  outage: max(2 * tickTime, min(20 * tickTime, sessionTimeoutMs)) + 5 * tickTime
  left_out:
    connection-timeout-ms: {default: 15000, does: an operation waits this long for a connection}
    connectionTimeoutMs: {default: 15000, does: an operation waits this long for a connection}
    curator-default-connection-timeout: {default: 15000, does: an operation waits this long for a connection}
  left_out_of_store:
    minSessionTimeout: {default: -1, does: ZooKeeper's range of session timeouts is no longer 2 to 20 ticks}
    maxSessionTimeout: {default: -1, does: ZooKeeper's range of session timeouts is no longer 2 to 20 ticks}

covers: LeaderLatch with the standard error policy, which gives up leadership as soon as the connection is lost
leaves_out: connectionTimeoutMs, SessionConnectionStateErrorPolicy, and ZooKeeper's own election. A replicated store is modelled as
  Raft with an election timeout of 1 to 2 s; real ZooKeeper waits syncLimit ticks for a frozen leader, and not at all for a killed
  one
