# README.md explains this format.
system: redis_sentinel
title: Redis Sentinel
other_names: [redis, sentinel, valkey]
about: sentinels monitor a Redis master, and promote a replica when it is down
algorithm: redis_sentinel
terms: {leader: master, follower: replica, term: epoch}

settings:
  quorum:
    about: number of sentinels that must agree that the master is down (ODOWN); the last argument of `sentinel monitor`
    default: 2
  down-after-milliseconds:
    about: time without a reply to PING after which a sentinel considers a server down (SDOWN). Bitnami's image has 60000
    other_names: [REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS]
    unit: ms
    default: 30000
  failover-timeout:
    about: after a failed failover, the sentinels wait twice this long before they retry
    other_names: [REDIS_SENTINEL_FAILOVER_TIMEOUT]
    unit: ms
    default: 180000
  parallel-syncs:
    about: number of replicas that resynchronise with the new master at the same time
    default: 1
  min-replicas-to-write:
    about: a master refuses writes if fewer replicas than this are connected (in redis.conf)
    default: 0
    weakened: a master with fewer replicas accepts writes that a failover can lose
  min-replicas-max-lag:
    about: a replica whose last acknowledgement is older than this does not count as connected (in redis.conf)
    unit: s
    default: 10
    weakened: an isolated master accepts writes until min-replicas-max-lag has passed

refuses:
  - {if: quorum < 1, because: quorum must be at least 1}
  - {if: down-after-milliseconds < 1ms, because: down-after-milliseconds must be at least 1}
  - {if: failover-timeout < 1ms, because: failover-timeout must be at least 1}

options:
  quorum: "{quorum}"
  down_after: "{down-after-milliseconds}"
  failover_timeout: "{failover-timeout}"
  parallel_syncs: "{parallel-syncs}"
  min_replicas_to_write: "{min-replicas-to-write}"
  min_replicas_max_lag: "{min-replicas-max-lag}"
network: {transport: tcp}

acknowledged_by: leader
leader_change_cost:
  time: 5s
  because: clients ask a sentinel and reconnect, and replicas synchronise with the new master

remedies:
  - set: {quorum: "{services / 2 + 1}"}
    if: quorum > services / 2 + 1
    for: [stays_down, outage]
    cost: fewer sentinels suffice to declare the master down
    how: on every sentinel, with --askpass if it has a password
    paste: redis-cli -h <SENTINEL_HOST> -p <SENTINEL_PORT> SENTINEL SET <MASTER_NAME> quorum {services / 2 + 1}
    source: Redis documentation, "High availability with Redis Sentinel"
  - set: {min-replicas-to-write: 1}
    if: min-replicas-to-write < 1
    for: [two_writers, lost_writes]
    cost: a master without a replica refuses writes
    how: in redis.conf of every Redis server (or as flags), then set the same on each running server with CONFIG SET
    paste: min-replicas-to-write 1
    source: Redis documentation, "High availability with Redis Sentinel"
  - set: {min-replicas-to-write: 1}
    if: min-replicas-to-write > 1
    for: [stays_down, outage]
    cost: a master with a single replica accepts writes
    how: in redis.conf of every Redis server (or as flags), then set the same on each running server with CONFIG SET
    paste: min-replicas-to-write 1
    source: Redis documentation, "High availability with Redis Sentinel"
  # The old master must refuse writes before the sentinels promote a replica. Replicas report once a second, so the lag stays
  # 2 s below down-after-milliseconds, and is at least 2 s. It has no effect without min-replicas-to-write.
  - set:
      min-replicas-to-write: "{max(1, min-replicas-to-write)}"
      min-replicas-max-lag: "{max(2, down-after-milliseconds / 1s - 2)}"
    if: min(min-replicas-max-lag, down-after-milliseconds) > max(2s, down-after-milliseconds - 2s)
    for: [two_writers, lost_writes]
    cost: a master refuses writes as soon as its replicas are silent for min-replicas-max-lag, so shorter stalls block writes
    how: in redis.conf of every Redis server (or as flags), then set the same on each running server with CONFIG SET
    paste: |-
      min-replicas-to-write {max(1, min-replicas-to-write)}
      min-replicas-max-lag {max(2, down-after-milliseconds / 1s - 2)}

shortest_timeout: {value: 5000, source: Spotahome's Redis operator ships it}
longest_timeout: {value: 60000, source: Bitnami's image ships it}
tunable: [down-after-milliseconds]
timing:
  down-after-milliseconds: {usual: 5000}
change:
  where: on every sentinel, with --askpass if it has a password; the sentinel rewrites its own configuration file
  run_in: shell
  begin: redis-cli -h <SENTINEL_HOST> -p <SENTINEL_PORT> SENTINEL SET <MASTER_NAME>
  one_line: true
  fills: {SENTINEL_PORT: port, MASTER_NAME: "@election"}
  each: "{name} {value}"
  meanwhile: a failover needs `quorum` sentinels that consider the master down, so the slowest of them decides
  ways:
    - {if: kind=RedisFailover, owner: operator}
    - {if: [sentinel.enabled, sentinel.downAfterMilliseconds, replica.replicaCount], owner: chart}
    - settings: ["min-replicas-*"]
      watched: true
      beside: [replicaof, slaveof, appendonly, port, dir]
      where: in redis.conf of every Redis server, or as a flag like `--min-replicas-to-write 1`
      then: set the same on each running server with CONFIG SET, which needs no restart
    # A new container starts from its variables, or from a fresh copy of the file.
    - if: "@image"
      where: for every sentinel
      then: replace one sentinel's container at a time, with the address of the current master. The others still count a replaced
        sentinel towards the majority. So afterwards, while all servers are up, run `SENTINEL RESET *` on each sentinel, 30 s apart
advice:
  - {say: "at least three sentinels should run, on separate machines", if: sentinels < 3}
  - {say: "quorum should be at most the number of sentinels, or a failover can never start", if: quorum > sentinels}
  - min-replicas-to-write should be 1 if an isolated master must not accept writes for long
source: sentinel.c, config.c and sentinel.conf of Redis 2.8 to 7.4; redis.io, "High availability with Redis Sentinel"

placeholders:
  SENTINEL: the URL of a sentinel, such as redis://10.0.0.1:26379; with a password, add `--askpass`
  SERVER: the URL of a Redis server, such as redis://10.0.0.1:6379; with a password, add `--askpass`
  SENTINEL_HOST: an address in the sentinel's `bind`, or 127.0.0.1 if it has none
  SENTINEL_PORT: the sentinel's port, usually 26379
  MASTER_NAME: the master name in `sentinel monitor`
  HOST: the IP address of the new master
  PORT: its port
  QUORUM: the quorum in `sentinel.conf`
  FILE: a new file
  REPLICAS: the value of `min-replicas-to-write` before the failure
recovery_settings:
  min-replicas-to-write:
    default: 0
    if: ["min-replicas-to-write & !min-replicas-to-write=0", "min-slaves-to-write & !min-slaves-to-write=0"]
    does: a master with too few replicas refuses writes
  appendonly: {default: "no", does: a server with AOF enabled does not load the RDB file}
  bind: {does: the servers and sentinels listen only on these addresses}
  replica-priority: {if: [replica-priority=0, slave-priority=0], does: a sentinel never promotes a replica with priority 0}
  rename-command: {if: [rename-command, sentinel.rename-command], does: the commands can be renamed or disabled}
  tls-port: {default: 0, does: the URLs and the ports differ}
  announce-ip:
    if: [replica-announce-ip, slave-announce-ip, replica-announce-port, slave-announce-port, sentinel.announce-hostnames=yes]
    does: the sentinels know the servers by their announced addresses, not their real ones
  operator:
    if: [kind=RedisFailover, sentinel.enabled, replica.replicaCount]
    does: the operator or the chart's scripts choose a master on their own
recovery:
  - after: lost_quorum
    recognise:
      say: The sentinels log `+sdown master` but no `+switch-master`, and reply `NOQUORUM`.
      words: The sentinels log `+sdown master` but no `+switch-master`, and too few of them are connected.
      run: [redis-cli -u <SENTINEL> SENTINEL CKQUORUM <MASTER_NAME>]
    do:
      - Bring sentinels back, or repair the network, until both `quorum` and a majority are connected. Continue only if you have
        confirmed that the master is stopped, not just unreachable, and no other sentinels can have promoted a replica.
      - Copy the master's RDB and AOF files if you can reach its disk.
      - warning: this step loses the writes that the replica has not received, and during a partition it creates a second master
          (split brain).
        say: Force a failover on one sentinel. It promotes a replica without the agreement of the other sentinels, and replies `OK`.
          It replies `NOGOODSLAVE` while its information about the replicas is stale, so repeat the command for a few seconds.
        words: Force a failover on one sentinel; this needs no agreement of the other sentinels.
        run: [redis-cli -u <SENTINEL> SENTINEL FAILOVER <MASTER_NAME>]
      - say: Poll that sentinel until it names the new master.
        run: [redis-cli -u <SENTINEL> SENTINEL GET-MASTER-ADDR-BY-NAME <MASTER_NAME>]
      - warning: until you restore the limit, a failover or a partition can lose more writes.
        say: If the master refuses writes with `NOREPLICAS`, it has fewer replicas than `min-replicas-to-write`. Attach a replica,
          or temporarily lift that limit on the master.
        run: [redis-cli -u <SERVER> CONFIG SET min-replicas-to-write 0]
      - say: If you have lifted the limit, set it again as soon as the master has its replicas.
        run: [redis-cli -u <SERVER> CONFIG SET min-replicas-to-write <REPLICAS>]
    tried_with: Redis 8.8.0
    tried_versions: {redis_sentinel: "8.8"}
    depends_on:
      tried: [min-replicas-to-write, bind]
      untried: [replica-priority, rename-command, tls-port, announce-ip, operator]
    source: Redis documentation, "High availability with Redis Sentinel"
  - after: no_candidate
    recognise: A sentinel logs `-failover-abort-no-good-slave`, or the master refuses writes with `NOREPLICAS`.
    do:
      - Bring a replica back, or the master with its data. Never start the master without its data, because it then empties its
        replicas. If the master is running, only the last two steps apply. Otherwise, continue only if you have confirmed that it is
        permanently stopped, not just unreachable.
      - say: Make each replica write its RDB file, and copy that file. Copy the master's files, too, if you can reach its disk. The
          best replica has the highest `master_repl_offset`.
        run: [redis-cli -u <SERVER> SAVE, redis-cli -u <SERVER> INFO replication]
      - warning: this step loses the writes that the new master has not received.
        say: Promote the best replica.
        run: [redis-cli -u <SERVER> REPLICAOF NO ONE]
      - say: Point all other replicas at it. Also update `replicaof` in the configuration files of all servers.
        run: [redis-cli -u <SERVER> REPLICAOF <HOST> <PORT>]
      - say: Copy `sentinel.conf`, then point each sentinel at the new master. The sentinel forgets its other settings for this
          master, such as `auth-pass` and the timeouts, so set them again from the copy.
        run:
          - redis-cli -u <SENTINEL> SENTINEL REMOVE <MASTER_NAME>
          - redis-cli -u <SENTINEL> SENTINEL MONITOR <MASTER_NAME> <HOST> <PORT> <QUORUM>
      - warning: until you restore the limit, a failover or a partition can lose more writes.
        say: If the master refuses writes with `NOREPLICAS`, it has fewer replicas than `min-replicas-to-write`. Attach a replica,
          or temporarily lift that limit on the master.
        run: [redis-cli -u <SERVER> CONFIG SET min-replicas-to-write 0]
      - say: If you have lifted the limit, set it again as soon as the master has its replicas.
        run: [redis-cli -u <SERVER> CONFIG SET min-replicas-to-write <REPLICAS>]
    tried_with: Redis 8.8.0
    tried_versions: {redis_sentinel: "8.8"}
    depends_on:
      tried: [min-replicas-to-write, bind, replica-priority]
      untried: [rename-command, tls-port, announce-ip, operator]
    source: Redis documentation, "High availability with Redis Sentinel" and "Redis replication"
  - after: two_leaders
    recognise:
      say: Two servers report the role `master`.
      words: Two servers report that they are the master.
      run: [redis-cli -u <SERVER> ROLE]
    do:
      - say: Query each sentinel, and repeat this while any of them shows the flag `failover_in_progress`. The one with the highest
          `config-epoch` names the master that will keep its role.
        run: [redis-cli -u <SENTINEL> SENTINEL MASTER <MASTER_NAME>]
      - say: Keep clients away from the other server, and save its data.
        run: [redis-cli -u <SERVER> --rdb <FILE>]
      - warning: the sentinels then make that server a replica, which discards all writes that exist only there.
        say: Repair the network.
    tried_with: Redis 8.8.0
    tried_versions: {redis_sentinel: "8.8"}
    depends_on: {tried: [min-replicas-to-write, bind, appendonly], untried: [rename-command, tls-port, operator]}
    source: Redis documentation, "High availability with Redis Sentinel", Consistency under partitions
  - after: lost_writes
    recognise: Any `+switch-master` in a sentinel's log can mean lost writes.
    do:
      - say: Save the old master's data before it rejoins. If it is not running, copy its RDB and AOF files instead. Once it has
          synchronised with the new master, only the clients can replay the lost writes.
        run: [redis-cli -u <SERVER> --rdb <FILE>]
      - warning: the old master then discards the writes that exist only there.
        say: Only then repair the network, or start the old master.
      - Load the copy into a separate Redis server without `appendonly`, and transfer the missing keys manually.
    tried_with: Redis 8.8.0
    tried_versions: {redis_sentinel: "8.8"}
    depends_on: {tried: [min-replicas-to-write, bind, appendonly], untried: [rename-command, tls-port, operator]}
    source: Redis documentation, "High availability with Redis Sentinel"; replication.c of Redis

import:
  programs: [redis-server, redis-sentinel, valkey-server, valkey-sentinel]
  images: [redis, redis-sentinel, valkey, valkey-sentinel]
  known_by: [sentinel.monitor, REDIS_SENTINEL_QUORUM, REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS, SENTINEL_DOWN_AFTER, SENTINEL_QUORUM,
    sentinel.downAfterMilliseconds, replicaof, slaveof, min-replicas-to-write, kind=RedisFailover, "sentinel.config.* & replicas"]
  hints: [appendonly, port, dir]
  tools: ["@program=redis-cli"]
  variables: [REDIS_SENTINEL_, VALKEY_SENTINEL_, SENTINEL_]
  names: {min-slaves-to-write: min-replicas-to-write, min-slaves-max-lag: min-replicas-max-lag, SENTINEL_DOWN_AFTER: down-after-milliseconds,
    SENTINEL_FAILOVER: failover-timeout, sentinel.downAfterMilliseconds: down-after-milliseconds, sentinel.failoverTimeout: failover-timeout,
    sentinel.parallelSyncs: parallel-syncs}
  mentions: [down-after, replica-priority, slave-priority, sentinel monitor]
  named_by: [REDIS_MASTER_SET]
  votes_if: ["sentinel.*", sentinel, "@program=*sentinel*", "@image=*-sentinel", "@argument=*sentinel*", SENTINEL_DOWN_AFTER, quorum,
    down-after-milliseconds, kind=RedisFailover]
  who_votes: the sentinels vote, and their settings are in sentinel.conf
  off: {sentinel.enabled: false}
  members: {sentinel.known-replica: address port, sentinel.known-slave: address port}
  lists: others
  count: [spec.redis.replicas, replica.replicaCount, replicas]
  counts: {sentinels: sentinel.known-sentinel}
  voter_count: [spec.sentinel.replicas, replica.replicaCount, replicas]
  at_least: quorum
  nodes_are: Redis servers
  show: "`redis-cli -h <SENTINEL_HOST> -p <SENTINEL_PORT> INFO sentinel` counts the replicas"
  numbers: leading
  unknown: refused
  defaults:
    "@image=*bitnami*-sentinel": {down-after-milliseconds: 60000}
    "@image=redis": usual
    "@image=*library/redis": usual
    "@image=*valkey/valkey": usual
    "@image=*bitnami*/*": usual
  notes:
    kind=RedisFailover: the operator has its own defaults; import the sentinel.conf of a running pod
    replicas: the chart can have its own defaults; import the output of `helm template`
  elsewhere_if: [kind=RedisFailover, replicas]
  minor: [parallel-syncs, min-replicas-max-lag]
  outage: 2 * down-after-milliseconds
  goal: stays_down == 0 # a master that restarts accepts writes until a sentinel demotes it
  together_if: [sentinel.enabled=true, "replicas & sentinel.config.*"]
  implies:
    - {if: [min-replicas-max-lag=0, min-slaves-max-lag=0], set: {min-replicas-to-write: 0}, because: a lag of 0 disables the check}
  below_nodes: {min-replicas-to-write: "there are fewer replicas than this, so the real master can never accept a write"}
  addresses: [bind, replicaof, slaveof, sentinel.monitor]
  own_port: [port]
  machine_at: [bind]
  version: ["@tag"]
  whole_if: ["port & !include & !@image"]
  must_fit:
    - {different: [sentinel.myid], kind: identity, provided: these are the files of different sentinels}
    - {equal: [sentinel.monitor], as_address: true, say: the master's address, kind: membership,
      provided: these files are from the same moment}
    - equal: [masterauth, primaryauth, sentinel.auth-pass]
      default: {"requirepass & !sentinel.* & !sentinel & !@image": ""}
      unless: [masteruser, primaryuser, sentinel.auth-user]
      say: the password with which members authenticate to the master (`masterauth` or `primaryauth`, `auth-pass`)
      kind: auth
    - {equal: [REDIS_PASSWORD, VALKEY_PASSWORD], say: the password of the Redis servers, kind: auth, unless: "@image=*-sentinel"}
    - equal: ["requirepass & !sentinel.* & !sentinel & !@image", sentinel.auth-pass]
      default: {"sentinel.monitor & !@image": ""}
      unless: [user, aclfile, sentinel.auth-user]
      say: the password of the Redis servers
      kind: auth
    - {not_loopback: [bind], kind: address, unless: ["@image", include]}
    - {not_loopback: [sentinel.monitor], say: "`sentinel monitor`", kind: address}
    - local_if: ["protected-mode=yes & !requirepass & !masterauth & !primaryauth & !user & !aclfile & !include & !@image & !sentinel.*"]
      provided: this is Valkey, or Redis 7 or newer
      say: "`protected-mode` without a password"
      kind: address
  questions:
    replica-priority:
      if: [replica-priority=0, slave-priority=0]
      does: do the other servers have a priority above 0? Sentinels never promote a replica with priority 0
  left_out:
    replica-priority: {default: 100, does: "sentinels prefer the lowest number, and never promote a replica with priority 0"}
    slave-priority: {default: 100, does: "sentinels prefer the lowest number, and never promote a replica with priority 0"}
    master-reboot-down-after-period: {default: 0, does: a master that is loading its data after a restart is considered down}
    primary-reboot-down-after-period: {default: 0, does: a master that is loading its data after a restart is considered down}
    resolve-hostnames: {default: "no", does: a name that does not resolve can prevent a failover}
    shutdown-timeout: {default: 10, does: a master that shuts down waits this long for its replicas}
    save: {if: "save= & !appendonly=yes", does: "a master that restarts before a failover is empty, and empties its replicas"}
    appendonly: {if: "appendonly=no & !save=", does: a server that restarts after a crash has only its last snapshot}
    replica-read-only: {default: "yes", does: "a former master still accepts writes, and they reach no other server"}
    slave-read-only: {default: "yes", does: "a former master still accepts writes, and they reach no other server"}
    repl-disable-tcp-nodelay: {default: "no", does: "replicas lag by up to 40 ms more, so a failover loses more writes"}

covers: the sentinels' votes, the choice and promotion of a replica, the delay until a sentinel announces it to clients, and writes
  lost to replication lag
leaves_out: data loss in a restart, and replica-priority, where the lowest number wins. In cluster.priorities, the highest number
  wins
