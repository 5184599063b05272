# README.md explains this format.
system: redis_sentinel
other_names: [redis, sentinel, valkey]
about: sentinels that watch a Redis master, and promote a replica if they see it down
algorithm: redis_sentinel
terms: {leader: master, follower: replica, term: epoch}

settings:
  quorum:
    about: number of sentinels that must see the master down; the last word of `sentinel monitor`
    default: 2
  down-after-milliseconds:
    about: a sentinel sees a server down when a ping has had no answer for this long. Bitnami's image has 60000
    other_names: [REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS]
    unit: ms
    default: 30000
  failover-timeout:
    about: after a failover that failed, the sentinels wait for twice this time
    other_names: [REDIS_SENTINEL_FAILOVER_TIMEOUT]
    unit: ms
    default: 180000
  parallel-syncs:
    about: number of replicas that copy the new master at the same time
    default: 1
  min-replicas-to-write:
    about: a master refuses writes if fewer replicas than this are connected (in redis.conf)
    default: 0
    weakened: a master with fewer replicas accepts writes that a failover can lose
  min-replicas-max-lag:
    about: a replica that the master has not heard for longer does not count as connected (in redis.conf)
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
    cost: fewer sentinels suffice to call the master down
    how: on every sentinel, with --askpass if it has a password
    paste: redis-cli -h <SENTINEL_HOST> -p <SENTINEL_PORT> SENTINEL SET <MASTER_NAME> quorum {services / 2 + 1}
    source: Redis's manual, "High availability with Redis Sentinel"
  - set: {min-replicas-to-write: 1}
    if: min-replicas-to-write < 1
    for: [two_writers, lost_writes]
    cost: a master without a replica refuses writes
    how: in redis.conf of every Redis server (or as flags), then set the same on each running server with CONFIG SET
    paste: min-replicas-to-write 1
    source: Redis's manual, "High availability with Redis Sentinel"
  - set: {min-replicas-to-write: 1}
    if: min-replicas-to-write > 1
    for: [stays_down, outage]
    cost: a master with a single replica accepts writes
    how: in redis.conf of every Redis server (or as flags), then set the same on each running server with CONFIG SET
    paste: min-replicas-to-write 1
    source: Redis's manual, "High availability with Redis Sentinel"
  # The old master must refuse writes before the sentinels promote a replica. Replicas report once a second, so the lag stays
  # 2 s below down-after-milliseconds, and is at least 2 s. It has no effect without min-replicas-to-write.
  - set:
      min-replicas-to-write: "{max(1, min-replicas-to-write)}"
      min-replicas-max-lag: "{max(2, down-after-milliseconds / 1s - 2)}"
    if: min(min-replicas-max-lag, down-after-milliseconds) > max(2s, down-after-milliseconds - 2s)
    for: [two_writers, lost_writes]
    cost: a master refuses writes as soon as its replicas are silent for min-replicas-max-lag, so shorter hiccups stop writes
    how: in redis.conf of every Redis server (or as flags), then set the same on each running server with CONFIG SET
    paste: |-
      min-replicas-to-write {max(1, min-replicas-to-write)}
      min-replicas-max-lag {max(2, down-after-milliseconds / 1s - 2)}

shortest_timeout: {value: 5000, source: Spotahome's Redis operator ships it}
longest_timeout: {value: 60000, source: Bitnami's image ships it}
tunable: [down-after-milliseconds]
change:
  where: on every sentinel, with --askpass if it has a password; the sentinel writes its file itself
  run_in: shell
  begin: redis-cli -h <SENTINEL_HOST> -p <SENTINEL_PORT> SENTINEL SET <MASTER_NAME>
  one_line: true
  fills: {SENTINEL_PORT: port, MASTER_NAME: "@election"}
  each: "{name} {value}"
  meanwhile: a failover needs `quorum` sentinels that see the master down, so the slowest of them decides
  ways:
    - {if: kind=RedisFailover, owner: operator}
    - {if: [sentinel.enabled, sentinel.downAfterMilliseconds, replica.replicaCount], owner: chart}
    - settings: ["min-replicas-*"]
      watched: true
      beside: [replicaof, slaveof, appendonly, port, dir]
      where: in redis.conf of every Redis server, or as a flag like `--min-replicas-to-write 1`
      then: set the same on each running server with CONFIG SET, which needs no restart
    # A new container starts from its variables, or from a fresh copy of the file.
    - {if: "@image", where: for every sentinel, then: replace one sentinel's container at a time}
advice:
  - {say: "at least three sentinels should run, on separate machines", if: sentinels < 3}
  - {say: "quorum should be at most the number of sentinels, or no failover begins", if: quorum > sentinels}
  - min-replicas-to-write should be 1 if an isolated master must not accept writes for long
source: sentinel.c, config.c and sentinel.conf of Redis 2.8 to 7.4; redis.io, "High availability with Redis Sentinel"

placeholders:
  SENTINEL: the URL of a sentinel, such as redis://10.0.0.1:26379; with a password, add `--askpass`
  SERVER: the URL of a Redis server, such as redis://10.0.0.1:6379; with a password, add `--askpass`
  SENTINEL_HOST: an address in the sentinel's `bind`, or 127.0.0.1 if it has none
  SENTINEL_PORT: the sentinel's port, usually 26379
  MASTER_NAME: the name behind `sentinel monitor`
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
  appendonly: {default: "no", does: a server with it loads no RDB file}
  bind: {does: the servers and sentinels answer only at these addresses}
  replica-priority: {if: [replica-priority=0, slave-priority=0], does: a sentinel never promotes a replica with the priority 0}
  rename-command: {if: [rename-command, sentinel.rename-command], does: the commands can have other names or none}
  tls-port: {default: 0, does: the URLs and the ports differ}
  announce-ip:
    if: [replica-announce-ip, slave-announce-ip, replica-announce-port, slave-announce-port, sentinel.announce-hostnames=yes]
    does: the sentinels know the servers by other addresses than their own
  operator:
    if: [kind=RedisFailover, sentinel.enabled, replica.replicaCount]
    does: the operator or the chart's scripts choose a master by themselves
recovery:
  - after: lost_quorum
    recognise:
      say: The sentinels log `+sdown master` but no `+switch-master`, and answer `NOQUORUM`.
      words: The sentinels log `+sdown master` but no `+switch-master`, and too few of them are connected.
      run: [redis-cli -u <SENTINEL> SENTINEL CKQUORUM <MASTER_NAME>]
    do:
      - Bring sentinels back, or repair the network, until both `quorum` and a majority are connected. Go on only if the master is
        surely off, and no other sentinels can have promoted a replica.
      - Copy the master's RDB and AOF files if you can reach its disk.
      - warning: this step loses the writes that the replica lacks, and during a partition it makes a second master.
        say: Let one sentinel promote a replica. It asks no other sentinel, and answers `OK`. It answers `NOGOODSLAVE` while its
          data about the replicas is too old, so repeat the command for some seconds.
        words: Let one sentinel force a failover, for which it asks no other sentinel.
        run: [redis-cli -u <SENTINEL> SENTINEL FAILOVER <MASTER_NAME>]
      - say: Ask that sentinel until it names the new master.
        run: [redis-cli -u <SENTINEL> SENTINEL GET-MASTER-ADDR-BY-NAME <MASTER_NAME>]
      - warning: until you set the limit again, a failover or a partition can lose more writes.
        say: If the master refuses writes with `NOREPLICAS`, it has fewer replicas than `min-replicas-to-write`. Attach a replica, or
          lift that limit on the master for the time being.
        run: [redis-cli -u <SERVER> CONFIG SET min-replicas-to-write 0]
      - say: If you have lifted the limit, set it again as soon as the master has its replicas.
        run: [redis-cli -u <SERVER> CONFIG SET min-replicas-to-write <REPLICAS>]
    tried_with: Redis 8.8.0
    tried_versions: {redis_sentinel: "8.8"}
    depends_on:
      tried: [min-replicas-to-write, bind]
      untried: [replica-priority, rename-command, tls-port, announce-ip, operator]
    source: Redis's manual, "High availability with Redis Sentinel"
  - after: no_candidate
    recognise: A sentinel logs `-failover-abort-no-good-slave`, or the master refuses writes with `NOREPLICAS`.
    do:
      - Bring a replica back, or the master with its data. Never start the master without its data, because it then empties its
        replicas. If the master runs, only the last two steps apply. Else go on only if it is surely off for good.
      - say: Let each replica write its RDB file, and copy that file. Copy the master's files, too, if you can reach its disk. The
          best replica has the highest `master_repl_offset`.
        run: [redis-cli -u <SERVER> SAVE, redis-cli -u <SERVER> INFO replication]
      - warning: this step loses the writes that the new master lacks.
        say: Promote the best replica.
        run: [redis-cli -u <SERVER> REPLICAOF NO ONE]
      - say: Let each other replica follow it. Correct `replicaof` in the files of all servers, too.
        run: [redis-cli -u <SERVER> REPLICAOF <HOST> <PORT>]
      - say: Copy `sentinel.conf`, then point each sentinel at the new master. The sentinel forgets its other settings for this
          master, such as `auth-pass` and the timeouts, so set them again from the copy.
        run:
          - redis-cli -u <SENTINEL> SENTINEL REMOVE <MASTER_NAME>
          - redis-cli -u <SENTINEL> SENTINEL MONITOR <MASTER_NAME> <HOST> <PORT> <QUORUM>
      - warning: until you set the limit again, a failover or a partition can lose more writes.
        say: If the master refuses writes with `NOREPLICAS`, it has fewer replicas than `min-replicas-to-write`. Attach a replica, or
          lift that limit on the master for the time being.
        run: [redis-cli -u <SERVER> CONFIG SET min-replicas-to-write 0]
      - say: If you have lifted the limit, set it again as soon as the master has its replicas.
        run: [redis-cli -u <SERVER> CONFIG SET min-replicas-to-write <REPLICAS>]
    tried_with: Redis 8.8.0
    tried_versions: {redis_sentinel: "8.8"}
    depends_on:
      tried: [min-replicas-to-write, bind, replica-priority]
      untried: [rename-command, tls-port, announce-ip, operator]
    source: Redis's manual, "High availability with Redis Sentinel" and "Redis replication"
  - after: two_leaders
    recognise:
      say: Two servers answer `master`.
      words: Two servers say that they are the master.
      run: [redis-cli -u <SERVER> ROLE]
    do:
      - say: Ask each sentinel, and ask again while one has the flag `failover_in_progress`. The one with the highest
          `config-epoch` names the master that will stay.
        run: [redis-cli -u <SENTINEL> SENTINEL MASTER <MASTER_NAME>]
      - say: Keep clients away from the other server, and save its data.
        run: [redis-cli -u <SERVER> --rdb <FILE>]
      - warning: the sentinels then make that server a replica, which discards all writes that only it has.
        say: Repair the network.
    tried_with: Redis 8.8.0
    tried_versions: {redis_sentinel: "8.8"}
    depends_on: {tried: [min-replicas-to-write, bind, appendonly], untried: [rename-command, tls-port, operator]}
    source: Redis's manual, "High availability with Redis Sentinel", Consistency under partitions
  - after: lost_writes
    recognise: Any `+switch-master` in a sentinel's log can mean lost writes.
    do:
      - say: Save the old master's data before it rejoins. If it does not run, copy its RDB and AOF files instead. Once it has
          synchronised with the new master, only the clients can repeat the lost writes.
        run: [redis-cli -u <SERVER> --rdb <FILE>]
      - warning: the old master then discards the writes that only it has.
        say: Only then repair the network, or start the old master.
      - Load the copy into a separate Redis without `appendonly`, and move the missing keys by hand.
    tried_with: Redis 8.8.0
    tried_versions: {redis_sentinel: "8.8"}
    depends_on: {tried: [min-replicas-to-write, bind, appendonly], untried: [rename-command, tls-port, operator]}
    source: Redis's manual, "High availability with Redis Sentinel"; replication.c of Redis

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
    kind=RedisFailover: the operator has defaults of its own; import the sentinel.conf of a running pod
    replicas: the chart can have defaults of its own; import the output of `helm template`
  elsewhere_if: [kind=RedisFailover, replicas]
  minor: [parallel-syncs, min-replicas-max-lag]
  outage: 2 * down-after-milliseconds
  together_if: [sentinel.enabled=true, "replicas & sentinel.config.*"]
  implies:
    - {if: [min-replicas-max-lag=0, min-slaves-max-lag=0], set: {min-replicas-to-write: 0}, because: a lag of 0 switches the check off}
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
    - equal: [masterauth, sentinel.auth-pass]
      default: {"requirepass & !sentinel.* & !sentinel & !@image": ""}
      unless: [masteruser, sentinel.auth-user]
      say: the password with which members log in to the master (`masterauth`, `auth-pass`)
      kind: auth
    - {equal: [REDIS_PASSWORD, VALKEY_PASSWORD], say: the password of the Redis servers, kind: auth, unless: "@image=*-sentinel"}
    - equal: ["requirepass & !sentinel.* & !sentinel & !@image", sentinel.auth-pass]
      default: {"sentinel.monitor & !@image": ""}
      unless: [user, aclfile, sentinel.auth-user]
      say: the password of the Redis servers
      kind: auth
    - {not_loopback: [bind], kind: address, unless: ["@image", include]}
    - {not_loopback: [sentinel.monitor], say: "`sentinel monitor`", kind: address}
    - local_if: ["protected-mode=yes & !requirepass & !masterauth & !user & !aclfile & !include & !@image & !sentinel.*"]
      provided: this is Valkey, or Redis 7 or newer
      say: "`protected-mode` without a password"
      kind: address
  left_out:
    replica-priority: {default: 100, does: "sentinels prefer the lowest number, and never promote a replica with 0"}
    slave-priority: {default: 100, does: "sentinels prefer the lowest number, and never promote a replica with 0"}
    master-reboot-down-after-period: {default: 0, does: a master that restarts and loads its data counts as down}
    resolve-hostnames: {default: "no", does: a name that does not resolve can prevent a failover}
    shutdown-timeout: {default: 10, does: a master that stops waits so long for its replicas}
    save: {if: "save= & !appendonly=yes", does: "a master that restarts before a failover is empty, and empties its replicas"}
    appendonly: {if: "appendonly=no & !save=", does: a server that restarts after a crash has only its last snapshot}
    replica-read-only: {default: "yes", does: "a former master still accepts writes, and they reach no other server"}
    slave-read-only: {default: "yes", does: "a former master still accepts writes, and they reach no other server"}
    repl-disable-tcp-nodelay: {default: "no", does: "replicas lag by up to 40 ms more, so a failover loses more writes"}

covers: the sentinels' votes, the choice and promotion of a replica, the time until a sentinel names it to clients,
  and writes that are lost because replicas lag behind
leaves_out: data that a restart loses, and replica-priority, where the lowest number wins. In cluster.priorities, the highest number wins
