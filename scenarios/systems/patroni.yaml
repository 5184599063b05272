# README.md explains this format.
system: patroni
other_names: [postgres, postgresql]
about: makes PostgreSQL servers a cluster; its leader holds a key in etcd or another store
versions: ["3.0.2", "3.0.3", "3.2", "4.1"]
algorithm: patroni
terms: {follower: replica}

settings:
  ttl:
    about: the store deletes the leader key when it has not been renewed for this long
    unit: s
    default: 30
    from: ttl
  loop_wait:
    about: time between two loops; the leader renews its key in each
    unit: s
    default: 10
    from: loop_wait
  retry_timeout:
    about: a leader that cannot renew its key steps down within this time; it begins no attempt in the last second
    unit: s
    default: 10
    from: retry_timeout
  failsafe_mode:
    about: a leader without its store goes on while all other members answer
    default: false
    weakened: the leader steps down whenever it loses its store
  synchronous_mode:
    about: a write waits for one replica that the leader chooses, and only this replica may lead next. If the workload names a guard,
      also write `acknowledged_by` as `majority`; else clients do not wait
    default: false
    weakened: a failover can lose writes that the leader has acknowledged
  synchronous_mode_strict:
    about: in synchronous_mode, a leader without a replica acknowledges no writes
    default: false
    weakened: a leader without a replica acknowledges writes that a failover can lose
  maximum_lag_on_failover:
    about: a replica that lacks more than this does not become leader
    default: 1048576
    size: {other_unit: writes, bytes_each: 1024, other_unit_below: 65536}
    from: maximum_lag_on_failover * 1024
    weakened: a failover can lose as much data as maximum_lag_on_failover allows, and the latest writes
  nofailover:
    about: "the tag of a member that never becomes leader. Set it for one member: `cluster.overrides: {n3: {patroni.nofailover: true}}`"
    default: false
    weakened: a member that had the tag nofailover can become leader

# From 3.2 on, Patroni itself shortens loop_wait and then retry_timeout until loop_wait + 2 * retry_timeout <= ttl.
options:
  ttl: {"3.0.2": "{ttl}", "3.2": "{max(20s, ttl)}"}
  loop_wait: {"3.0.2": "{loop_wait}", "3.2": "{max(1s, min(loop_wait, max(20s, ttl) - 2 * max(3s, retry_timeout)))}"}
  retry_timeout: {"3.0.2": "{retry_timeout}", "3.2": "{min(max(3s, retry_timeout), (max(20s, ttl) - 1s) / 2s * 1s)}"}
  failsafe_mode: "{failsafe_mode}"
  synchronous_mode: "{synchronous_mode}"
  synchronous_mode_strict: "{synchronous_mode_strict}"
  maximum_lag_on_failover: "{maximum_lag_on_failover / 1024}"
  nofailover: "{nofailover}"
  compare_leader_key: {"3.0.2": false, "3.0.3": true}
# A request to etcd gets a new connection after a third of retry_timeout, and one to a member ends after 2 s.
network: {transport: tcp, keep_alive: "{max(2s, retry_timeout / 3)}"}

leader_change_cost:
  time: 30s
  because: all connections break, the cache of the new primary is cold, and the old primary must rewind

remedies:
  - set: {failsafe_mode: true}
    for: [outage, leader_changes, stays_down]
    cost: the leader must reach the REST API of every member while the store is away
    source: Patroni's manual, "DCS Failsafe Mode"
  - set: {synchronous_mode: true}
    for: [lost_writes, two_writers]
    cost: each write waits for one replica, which alone may take over
    how: on any member
    paste: patronictl -c <PATRONI_YML> edit-config --force -s synchronous_mode=true
    source: Patroni's manual, "Replication modes"

shortest_timeout: {value: 20, source: Pigsty ships it for a fast failover}
longest_timeout: {value: 120, source: Pigsty ships it for wide networks}
tunable: [ttl + retry_timeout, loop_wait, retry_timeout, failsafe_mode = true]
change:
  where: on any member
  run_in: shell
  begin: patronictl -c <PATRONI_YML> edit-config --force
  each: "-s {name}={value}"
  one_line: true
  meanwhile:
    ttl: all members follow within one loop. If the store is ZooKeeper, they open new sessions
    failsafe_mode: nothing happens. Afterwards, a leader without its store stays only while it reaches the REST API of every member
  ways:
    - {settings: [nofailover], where: in the tags of every member, then: reload Patroni there}
    - {if: kind=postgresql, owner: operator, beside: [kind], section: spec.patroni}
    - if: [kind=PostgresCluster, kind=PerconaPGCluster]
      settings: [ttl, loop_wait]
      owner: operator
      beside: [kind]
      section: spec.patroni
      names: {ttl: leaderLeaseDurationSeconds, loop_wait: syncPeriodSeconds}
    - {if: [kind=PostgresCluster, kind=PerconaPGCluster], owner: operator, beside: [kind], section: spec.patroni.dynamicConfiguration}
    - if: postgresVersion
      settings: [ttl, loop_wait]
      owner: operator
      beside: [postgresVersion]
      section: patroni
      names: {ttl: leaderLeaseDurationSeconds, loop_wait: syncPeriodSeconds}
    - {if: postgresVersion, owner: operator, beside: [postgresVersion], section: patroni.dynamicConfiguration}
advice:
  - {say: ttl should be at least loop_wait + 2 * retry_timeout, if: ttl < loop_wait + 2 * retry_timeout}
  - {say: ttl should be at least 20, if: ttl < 20s}
  - {say: retry_timeout should be at least 3, if: retry_timeout < 3s}
source: ha.py, config.py, dcs/etcd.py, dcs/etcd3.py, postgresql/sync.py and docs/dynamic_configuration.rst of Patroni

metrics:
  job: patroni
  needs: one
  needs_two_if: synchronous_mode_strict and servers > 0
  leaders: patroni_primary{$job} == 1 or patroni_standby_leader{$job} == 1
  members: patroni_postgres_running{$job} == 1
  changes: sum(resets(patroni_primary{$job}[$window]) + resets(patroni_standby_leader{$job}[$window]))
  setup: Patroni serves /metrics on the port of its REST API. Its store needs rules of its own.

placeholders:
  PATRONI_YML: the path of the member's patroni.yml
  DATABASE: the URL of a member's PostgreSQL, such as postgresql://postgres@10.0.0.1:5432
  CLUSTER: the cluster's `scope`
  MEMBER: the `name` of that replica
  URL: the client URL of a server of etcd
  FILE: a new file
  DATA_DIR: that member's `data_dir`
  COPY: a directory that does not exist yet
  BIN_DIR: the folder of PostgreSQL's programs, as in `bin_dir`; on Debian, /usr/lib/postgresql/VERSION/bin
  TIMELINE: the number in the column TL
  LSN: the decimal number in the column LSN
recovery_settings:
  failsafe_mode: {default: false, does: the primary goes on without its store}
  synchronous_mode: {if: ["*synchronous_mode=true", "*synchronous_mode=on"], default: false, does: only the synchronous standby may lead}
  synchronous_mode_strict: {default: false, does: a promoted replica without a standby acknowledges no writes}
  quorum commit: {if: "*synchronous_mode=quorum", does: other rules decide which replica may lead}
  nofailover: {default: false, does: this replica does not lead}
  failover_priority: {if: "*failover_priority=0", does: a replica with the priority 0 does not lead}
  pause: {if: [pause=true, "*dcs.pause=true"], does: Patroni promotes nobody by itself}
  waldir: {if: ["*.waldir", "*.xlogdir"], does: the data directory has only a link to the WAL}
  bin_dir: {does: PostgreSQL's programs are not on the PATH}
  wal-dir: {does: a server of etcd that keeps its old log is not empty}
  citus: {if: ["citus.*", "PATRONI_CITUS_*"], does: each group has a leader of its own}
  standby_cluster:
    if: ["*standby_cluster.*", "spec.standby.* & !spec.standby.enabled=false"]
    does: the leader follows another cluster
  another store:
    if: ["etcd.*", "PATRONI_ETCD_*", "zookeeper.*", "exhibitor.*", "*ZOOKEEPER_HOSTS", "consul.*", "PATRONI_CONSUL_*", "kubernetes.*",
      "PATRONI_KUBERNETES_*", "raft.*", "PATRONI_RAFT_*"]
    does: the drills had only `etcd3`
  operator:
    if: [kind=postgresql, kind=PostgresCluster, kind=PerconaPGCluster, postgresVersion, "@workload"]
    does: Kubernetes starts the members that you stop
recovery:
  - after: no_store
    recognise: Patroni logs `Error communicating with DCS`. The primary then logs `DCS is not accessible` and becomes read-only,
      or it logs `continue to run as a leader because failsafe mode is enabled`.
    do:
      - "Bring the store's majority back, or repair the network; Patroni recovers by itself, so promote no replica by hand. Keep
        all members running: with `failsafe_mode`, the primary steps down as soon as one of them stops. Go on only if the store is
        lost for good."
      - say: Copy `patroni.dynamic.json` from the primary's data directory. If a server of etcd still runs, save its data; this
          needs no quorum.
        run: [etcdctl --endpoints=<URL> snapshot save <FILE>]
      - warning: an empty store lacks the keys of all other programs that used the old one.
        say: Stop the store's remaining servers. Create an empty store at the same addresses, with a new `data-dir`, a new
          `wal-dir` if it has one, and a new `initial-cluster-token`. With the old token, Patroni takes the store for a stale copy,
          logs `StaleEtcdNode`, and does not use it.
        words: Stop the store's remaining servers. Create an empty store at the same addresses. Give etcd a new `data-dir`, a new
          `wal-dir` if it has one, and a new `initial-cluster-token`. Do not do this to a store that other programs need.
      - say: Patroni fills the new store by itself. Stop no member until its list has all members and a `Leader`.
        run: [patronictl -c <PATRONI_YML> list]
    tried_with: Patroni 4.1.5, etcd 3.7.5
    tried_versions: {patroni: "4.1", etcd: "3.7"}
    depends_on:
      tried: [failsafe_mode, synchronous_mode, wal-dir]
      untried: [another store, pause, citus, standby_cluster, operator]
    source: Patroni's manual, "FAQ" and "DCS Failsafe Mode"
  - after: no_candidate
    recognise:
      say: Patroni's list has no `Leader`, and replicas log `i am not the healthiest node`, or with the tag `nofailover`,
        `I am not allowed to promote`. Or, with `synchronous_mode_strict`, it has no synchronous standby, and commits hang.
      run: [patronictl -c <PATRONI_YML> list]
    do:
      - Bring the old primary back, or a replica if commits hang. This loses nothing. Go on only if there is no leader, and the
        old primary is surely off.
      - say: Keep the old primary from starting, and copy its data directory with its WAL if you can reach its disk. Then find the
          replica with the most WAL.
        run: ["psql <DATABASE> -c 'SELECT pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()'"]
      - warning: this step loses the commits that the new primary lacks.
        say: If that replica has the tag `nofailover`, set the tag to `false` in its `patroni.yml`, and reload it.
        run: [patronictl -c <PATRONI_YML> reload <CLUSTER> <MEMBER> --force]
      - warning: this step loses the commits that the new primary lacks.
        say: If there is still no leader, promote that replica.
        run: [patronictl -c <PATRONI_YML> failover <CLUSTER> --candidate <MEMBER> --force]
    tried_with: Patroni 4.1.5, etcd 3.7.5
    tried_versions: {patroni: "4.1"}
    depends_on:
      tried: [failsafe_mode, synchronous_mode, nofailover]
      untried: [synchronous_mode_strict, quorum commit, failover_priority, pause, citus, standby_cluster, operator]
    source: Patroni's manual, "Replication modes" and "Patroni REST API", Failover
  - after: two_leaders
    recognise:
      say: PostgreSQL answers `f` on two members.
      words: On two members, PostgreSQL is not in recovery.
      run: ["psql <DATABASE> -Atc 'SELECT pg_is_in_recovery()'"]
    do:
      - say: Find the one that is the `Leader`.
        run: [patronictl -c <PATRONI_YML> list]
      - Before you repair the network, stop Patroni and PostgreSQL on the other one, or switch its machine off. Keep Patroni from
        starting there.
      - say: Copy that member's data directory. Follow its links, or the copy shares its WAL with the original.
        run: [cp -aL <DATA_DIR> <COPY>]
      - warning: Patroni can run `pg_rewind` by itself, which erases the commits that only this member has.
        say: Only then repair the network, and start Patroni there.
    tried_with: Patroni 4.1.5, etcd 3.7.5
    tried_versions: {patroni: "4.1"}
    depends_on: {tried: [failsafe_mode, synchronous_mode, waldir], untried: [pause, citus, standby_cluster, operator]}
    source: Patroni's manual, "Watchdog support" and "Replication modes"
  - after: lost_writes
    recognise:
      say: Any failover can lose writes. The last line of Patroni's history shows where the old primary's timeline ended.
      run: [patronictl -c <PATRONI_YML> history]
    do:
      - Before you repair the network, stop Patroni on the old primary. If its machine is off, keep Patroni from starting with it.
        A Patroni that reaches the cluster again can run `pg_rewind` by itself within seconds.
      - say: Copy the old primary's data directory. Follow its links, or the copy shares its WAL with the original.
        run: [cp -aL <DATA_DIR> <COPY>]
      - say: List the lost commits. An error about an invalid record only marks the end of the WAL.
        words: List the lost commits in the copy's WAL, from the end of its timeline on.
        run:
          - <BIN_DIR>/pg_waldump -p <COPY>/pg_wal -t <TIMELINE> -s $(printf '%X/%X' $((<LSN> >> 32)) $((<LSN> & 0xFFFFFFFF)))
            | grep COMMIT
      - warning: "`pg_rewind` or a new copy of the leader now erases the lost commits on this member."
        say: Only then repair the network, and start Patroni there.
      - Start the copy without Patroni, where it can reach neither the cluster nor its WAL archive. Move the missing rows by hand.
    tried_with: Patroni 4.1.5, etcd 3.7.5
    tried_versions: {patroni: "4.1"}
    depends_on: {tried: [failsafe_mode, synchronous_mode, waldir, bin_dir], untried: [citus, standby_cluster, operator]}
    source: Patroni's manual, "Replication modes" and "patronictl"

import:
  programs: [patroni, patroni.py]
  images: ["*patroni*", "spilo*"]
  known_by: ["*bootstrap.dcs.*", "scope & restapi.*", "scope & postgresql.*", "*loop_wait", tags.nofailover, PATRONI_SCOPE, PATRONI_NAME,
    SPILO_CONFIGURATION, kind=postgresql, kind=PostgresCluster, kind=PerconaPGCluster, instances.%.replicas & postgresVersion]
  hints: [scope, "restapi.*", "postgresql.*", ttl, retry_timeout, maximum_lag_on_failover]
  tools: ["@program=haproxy", "@program=patronictl", "@program=pgbouncer"]
  sections: ["", "*bootstrap.dcs", "*patroni", "*patroni.dynamicConfiguration", "*tags"]
  names: {spec.patroni.leaderLeaseDurationSeconds: ttl, spec.patroni.syncPeriodSeconds: loop_wait,
    patroni.leaderLeaseDurationSeconds: ttl, patroni.syncPeriodSeconds: loop_wait}
  not_beside: {ttl: scope, loop_wait: scope, retry_timeout: scope, "*dynamicConfiguration.ttl": kind, "*dynamicConfiguration.loop_wait": kind,
    patroni.dynamicConfiguration.ttl: postgresVersion, patroni.dynamicConfiguration.loop_wait: postgresVersion}
  shared: ["*ttl", "*loop_wait", "*retry_timeout", "*failsafe_mode", "*synchronous_mode", "*synchronous_mode_strict",
    "*maximum_lag_on_failover", "postgresql.parameters.*"]
  own: [nofailover]
  mentions: [failover_priority]
  named_by: [PATRONI_CITUS_GROUP, citus.group, PATRONI_SCOPE, scope, SCOPE, metadata.name]
  count: [spec.numberOfInstances, spec.instances.%.replicas, instances.%.replicas, replicaCount]
  own_name: [PATRONI_NAME, name]
  show: "`patronictl list` lists them"
  notes:
    replicaCount: the chart can have defaults of its own; import the output of `helm template`
    "*bootstrap.dcs.* & !ttl": these values counted when the cluster was new; `patronictl show-config` prints those of today
  store: [etcd, consul, zookeeper]
  defaults:
    "@image=*zalando/*": usual
    "@image=*acid/spilo*": usual
  elsewhere_if: [replicaCount, "scope & !*loop_wait & !*ttl", PATRONI_SCOPE]
  minor: [nofailover, synchronous_mode_strict, maximum_lag_on_failover]
  outage: 2 * ttl
  store_at: ["etcd*.hosts", "etcd*.hosts.#", zookeeper.hosts, "zookeeper.hosts.#", "PATRONI_ETCD*_HOSTS", "ETCD*_HOSTS", PATRONI_ZOOKEEPER_HOSTS]
  implies:
    - {if: "*synchronous_mode=quorum", set: {synchronous_mode: true}, because: the model has one synchronous replica}
  addresses: [restapi.connect_address, PATRONI_RESTAPI_CONNECT_ADDRESS, postgresql.connect_address, PATRONI_POSTGRESQL_CONNECT_ADDRESS]
  twice: variable
  spelling: {namespace: path, PATRONI_NAMESPACE: path}
  must_fit:
    - {different: [name, PATRONI_NAME], kind: identity}
    - {equal: [scope, PATRONI_SCOPE], kind: identity, if_new: true}
    - {equal: [namespace, PATRONI_NAMESPACE], default: {"scope & !@image": service}, kind: identity, if_new: true,
      unless: ["kubernetes.*", "PATRONI_KUBERNETES_*"]}
    - {equal: ["etcd*.password", "PATRONI_ETCD*_PASSWORD"], among: ["etcd*.username", "PATRONI_ETCD*_USERNAME"],
      say: the password for the store, kind: auth}
    - equal: [postgresql.authentication.replication.password, PATRONI_REPLICATION_PASSWORD]
      among: [postgresql.authentication.replication.username, PATRONI_REPLICATION_USERNAME]
      unless: ["*pg_hba=host*replication*trust", "*.replication.sslcert"]
      say: the password for replication
      kind: auth
    - {not_loopback: [restapi.connect_address, PATRONI_RESTAPI_CONNECT_ADDRESS], say: "`restapi.connect_address`", kind: address}
    - {not_loopback: [postgresql.connect_address, PATRONI_POSTGRESQL_CONNECT_ADDRESS], say: "`postgresql.connect_address`", kind: address}
  questions:
    maximum_lag_on_failover:
      if: ["*maximum_lag_on_failover=0"]
      does: is `maximum_lag_on_failover` 0 on purpose? Patroni then never promotes a replica that is one byte behind
    pause: {if: [pause=true, "*dcs.pause=true"], does: "is `pause` set only for maintenance? It forbids every automatic failover"}
  left_out:
    pause: {if: [pause=true, "*dcs.pause=true"], does: "in maintenance mode, Patroni performs no failover at all"}
    zookeeper: {if: ["zookeeper.*", "exhibitor.*", "*ZOOKEEPER_HOSTS"],
      does: "the store is ZooKeeper and not etcd; it limits ttl to 20 of its ticks, usually 40 s"}
    consul: {if: ["consul.*", "PATRONI_CONSUL_*"], does: "the store is Consul and not etcd; its sessions can end after half of ttl"}
    kubernetes: {if: [kind=postgresql, kind=PostgresCluster, kind=PerconaPGCluster, "kubernetes.*", "PATRONI_KUBERNETES_*"],
      does: "the store is the Kubernetes API and not etcd itself, so it is also away while the API servers are"}
    raft: {if: ["raft.self_addr", PATRONI_RAFT_SELF_ADDR], does: "the members are their own store, so a majority of them must run"}
    synchronous_mode: {if: "*synchronous_mode=quorum", does: any replica can acknowledge a write}
    synchronous_node_count: {default: 1, does: a write waits for several replicas}
    maximum_lag_on_syncnode: {default: -1, does: another replica replaces a synchronous one that lags}
    primary_race_backoff: {default: 0, does: replicas wait longer while they still get WAL}
    primary_start_timeout: {default: 300, does: "after a crash of PostgreSQL alone, the failover waits for this time"}
    master_start_timeout: {default: 300, does: "after a crash of PostgreSQL alone, the failover waits for this time"}
    primary_stop_timeout: {default: 0, does: Patroni kills a primary that stops slowly}
    check_timeline: {default: false, does: a replica on an older timeline does not lead}
    failover_priority: replicas with a higher priority lead first, and those with 0 never
    nosync: {default: false, does: this member never is the synchronous replica}
    watchdog: {if: [watchdog.mode=required, watchdog.mode=automatic], does: a watchdog resets a leader whose Patroni hangs}
    standby_cluster: {if: ["*standby_cluster.*", "spec.standby.* & !spec.standby.enabled=false"], does: the leader follows another cluster and accepts no writes}

covers: the leader key and its lease, the race for it, replicas that lag behind, switchovers, failsafe_mode, nofailover,
  synchronous_mode with one standby, a store of any number of etcd servers, and the stolen key of 3.0.2
leaves_out: a Patroni that dies without its PostgreSQL, crash recovery, several synchronous standbys, quorum commit, and watchdogs
