# README.md explains this format.
system: patroni
title: Patroni
other_names: [postgres, postgresql]
about: high availability for PostgreSQL, with a leader key in a store (DCS) such as etcd
versions: ["3.0.2", "3.0.3", "3.2", "4.1", "5.0"]
algorithm: patroni
terms: {follower: replica}

settings:
  ttl:
    about: the leader key expires in the DCS if it is not renewed for this long
    unit: s
    default: 30
    from: ttl
  loop_wait:
    about: interval of the HA loop; the leader renews its key in each cycle
    unit: s
    default: 10
    from: loop_wait
  retry_timeout:
    about: a leader that cannot renew its key demotes itself within this time; it starts no retry in the last second
    unit: s
    default: 10
    from: retry_timeout
  failsafe_mode:
    since: "3.0"
    about: a leader that loses the DCS stays primary as long as all other members respond
    default: false
    weakened: the leader demotes itself whenever it loses the DCS
  synchronous_mode:
    about: commits wait for one synchronous standby, which the leader chooses, and only that standby can be promoted. With
      the guard `none`, clients do not wait for it
    default: false
    weakened: a failover can lose writes that the leader has acknowledged
  synchronous_mode_strict:
    about: in synchronous_mode, a leader without a replica acknowledges no writes
    default: false
    weakened: a leader without a replica acknowledges writes that a failover can lose
  maximum_lag_on_failover:
    about: a replica that lags by more than this is not promoted
    default: 1048576
    size: {other_unit: writes, bytes_each: 1024}
    from: maximum_lag_on_failover * 1024
    weakened: a failover can lose as much data as maximum_lag_on_failover allows, and the latest writes
  nofailover:
    about: "tag for a member that must never be promoted. Set it for one member: `cluster.overrides: {n3: {patroni.nofailover:
      true}}`"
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
  failover_priority: {"3.0.2": false, "3.2": true}
  ignore_former_leader: {"3.0.2": false, "3.3.7+": true, "4.0": false, "4.0.6+": true, "4.1": true}
  compare_leader_key: {"3.0.2": false, "3.0.3": true}
# A request to etcd gets a new connection after a third of retry_timeout, and one to a member ends after 2 s.
network: {transport: tcp, keep_alive: "{max(2s, retry_timeout / 3)}"}

leader_change_cost:
  time: 30s
  because: all connections break, the cache of the new primary is cold, and the old primary must be rewound

remedies:
  - set: {failsafe_mode: true}
    for: [outage, leader_changes, stays_down]
    cost: the leader must reach the REST API of every member while the store (DCS) is unavailable
    source: Patroni documentation, "DCS Failsafe Mode"
  - set: {synchronous_mode: true}
    for: [lost_writes, two_writers]
    cost: each write waits for a synchronous standby, and only that standby can be promoted
    how: on any member
    paste: patronictl -c <PATRONI_YML> edit-config --force -s synchronous_mode=true
    source: Patroni documentation, "Replication modes"

shortest_timeout: {value: 20, source: Pigsty ships it for a fast failover}
longest_timeout: {value: 120, source: Pigsty ships it for wide-area networks}
tunable: [ttl + retry_timeout, loop_wait, retry_timeout, failsafe_mode = true]
timing:
  ttl: {}
  loop_wait: {sensible: 2..10, share: 0..1/3}
  retry_timeout: {share: 1/3..1/3}
change:
  where: on any member
  run_in: shell
  begin: patronictl -c <PATRONI_YML> edit-config --force
  each: "-s {name}={value}"
  one_line: true
  meanwhile:
    ttl: all members apply it within one HA cycle. If the DCS is ZooKeeper, they open new sessions
    failsafe_mode: nothing happens. Afterwards, a leader that loses the DCS stays primary only while it reaches the REST API of
      every member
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
  setup: Patroni serves /metrics on the port of its REST API. The DCS needs its own alerting rules.

placeholders:
  PATRONI_YML: the path of the member's patroni.yml
  DATABASE: the URL of a member's PostgreSQL, such as postgresql://postgres@10.0.0.1:5432
  CLUSTER: the cluster's `scope`
  MEMBER: the `name` of that replica
  URL: the client URL of an etcd member
  FILE: a new file
  DATA_DIR: that member's `data_dir`
  COPY: a directory that does not exist yet
  BIN_DIR: the directory of the PostgreSQL binaries, as in `bin_dir`; on Debian, /usr/lib/postgresql/VERSION/bin
  TIMELINE: the number in the column TL
  LSN: the decimal number in the column LSN
recovery_settings:
  failsafe_mode: {default: false, does: the primary keeps running without the DCS}
  synchronous_mode: {if: ["*synchronous_mode=true", "*synchronous_mode=on"], default: false, does: only the synchronous standby can be promoted}
  synchronous_mode_strict: {default: false, does: a promoted replica without a standby acknowledges no writes}
  quorum commit: {if: "*synchronous_mode=quorum", does: different rules decide which replica can be promoted}
  nofailover: {default: false, does: this replica is never promoted}
  failover_priority: {if: "*failover_priority=0", does: a replica with priority 0 is never promoted}
  pause: {if: [pause=true, "*dcs.pause=true"], does: Patroni performs no automatic failover}
  waldir: {if: ["*.waldir", "*.xlogdir"], does: the data directory has only a symbolic link to the WAL}
  bin_dir: {does: the PostgreSQL binaries are not on the PATH}
  wal-dir: {does: an etcd member that keeps its old WAL is not empty}
  citus: {if: ["citus.*", "PATRONI_CITUS_*"], does: each Citus group has its own leader}
  standby_cluster:
    if: ["*standby_cluster.*", "spec.standby.* & !spec.standby.enabled=false"]
    does: the leader replicates from another cluster
  another store:
    if: ["etcd.*", "PATRONI_ETCD_*", "zookeeper.*", "exhibitor.*", "*ZOOKEEPER_HOSTS", "consul.*", "PATRONI_CONSUL_*", "kubernetes.*",
      "PATRONI_KUBERNETES_*", "raft.*", "PATRONI_RAFT_*"]
    does: the drills covered only `etcd3`
  operator:
    if: [kind=postgresql, kind=PostgresCluster, kind=PerconaPGCluster, postgresVersion, "@workload"]
    does: Kubernetes restarts the members that you stop
recovery:
  - after: no_store
    recognise: Patroni logs `Error communicating with DCS`. The primary then logs `DCS is not accessible` and becomes read-only,
      or it logs `continue to run as a leader because failsafe mode is enabled`.
    do:
      - "Restore the quorum of the DCS, or repair the network; Patroni recovers automatically, so do not promote a replica manually.
        Keep all members running: with `failsafe_mode`, the primary demotes itself as soon as one of them stops. Continue only if
        the DCS is permanently lost."
      - say: Copy `patroni.dynamic.json` from the primary's data directory. If an etcd member is still running, take a snapshot from
          it; this works without quorum.
        run: [etcdctl --endpoints=<URL> snapshot save <FILE>]
      - warning: an empty DCS lacks the keys of all other applications that used the old one.
        say: Stop the remaining DCS servers. Create an empty DCS cluster at the same addresses, with a new `data-dir`, a new
          `wal-dir` if it has one, and a new `initial-cluster-token`. With the old token, Patroni considers the new cluster stale,
          logs `StaleEtcdNode`, and does not use it.
        words: Stop the remaining DCS servers. Create an empty DCS cluster at the same addresses. Give etcd a new `data-dir`, a new
          `wal-dir` if it has one, and a new `initial-cluster-token`. Do not do this to a DCS that other applications need.
      - say: Patroni repopulates the new DCS automatically. Do not stop any member until Patroni lists all members and a `Leader`.
        run: [patronictl -c <PATRONI_YML> list]
    tried_with: Patroni 4.1.5, etcd 3.7.5
    tried_versions: {patroni: "4.1", etcd: "3.7"}
    depends_on:
      tried: [failsafe_mode, synchronous_mode, wal-dir]
      untried: [another store, pause, citus, standby_cluster, operator]
    source: Patroni documentation, "FAQ" and "DCS Failsafe Mode"
  - after: no_candidate
    recognise:
      say: Patroni lists no `Leader`, and replicas log `i am not the healthiest node`, or with the tag `nofailover`, `I am not
        allowed to promote`. Or, with `synchronous_mode_strict`, it lists no synchronous standby, and commits hang.
      run: [patronictl -c <PATRONI_YML> list]
    do:
      - Bring the old primary back, or a replica if commits hang. This loses no data. Continue only if there is no leader, and you
        have confirmed that the old primary is stopped, not just unreachable.
      - say: Prevent the old primary from starting, and back up its data directory, including the WAL, if you can reach its disk.
          Then find the replica with the most WAL.
        run: ["psql <DATABASE> -c 'SELECT pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()'"]
      - warning: this step loses the commits that the new primary has not received.
        say: If that replica has the tag `nofailover`, set the tag to `false` in its `patroni.yml`, and reload it.
        run: [patronictl -c <PATRONI_YML> reload <CLUSTER> <MEMBER> --force]
      - warning: this step loses the commits that the new primary has not received.
        say: If there is still no leader, promote that replica.
        run: [patronictl -c <PATRONI_YML> failover <CLUSTER> --candidate <MEMBER> --force]
    tried_with: Patroni 4.1.5, etcd 3.7.5
    tried_versions: {patroni: "4.1"}
    depends_on:
      tried: [failsafe_mode, synchronous_mode, nofailover]
      untried: [synchronous_mode_strict, quorum commit, failover_priority, pause, citus, standby_cluster, operator]
    source: Patroni documentation, "Replication modes" and "Patroni REST API", Failover
  - after: two_leaders
    recognise:
      say: The query returns `f` on two members.
      words: On two members, PostgreSQL is not in recovery.
      run: ["psql <DATABASE> -Atc 'SELECT pg_is_in_recovery()'"]
    do:
      - say: Find out which of them is the `Leader`.
        run: [patronictl -c <PATRONI_YML> list]
      - Before you repair the network, stop Patroni and PostgreSQL on the other one, or power off its machine. Prevent Patroni from
        starting there.
      - say: Back up that member's data directory. Follow symbolic links; otherwise the copy shares its WAL with the original.
        run: [cp -aL <DATA_DIR> <COPY>]
      - warning: Patroni can run `pg_rewind` automatically, which discards the commits that exist only on this member.
        say: Only then repair the network, and start Patroni there.
    tried_with: Patroni 4.1.5, etcd 3.7.5
    tried_versions: {patroni: "4.1"}
    depends_on: {tried: [failsafe_mode, synchronous_mode, waldir], untried: [pause, citus, standby_cluster, operator]}
    source: Patroni documentation, "Watchdog support" and "Replication modes"
  - after: lost_writes
    recognise:
      say: Any failover can lose writes. The last line of Patroni's history shows where the old primary's timeline ended.
      run: [patronictl -c <PATRONI_YML> history]
    do:
      - Before you repair the network, stop Patroni on the old primary. If its machine is down, prevent Patroni from starting at
        boot. Once it reconnects to the cluster, Patroni can run `pg_rewind` automatically within seconds.
      - say: Back up the old primary's data directory. Follow symbolic links; otherwise the copy shares its WAL with the original.
        run: [cp -aL <DATA_DIR> <COPY>]
      - say: List the lost commits, which can include those of autovacuum. An error about an invalid record only marks the end of the WAL.
        words: List the lost commits in the copy's WAL, starting where its timeline ended.
        run:
          - <BIN_DIR>/pg_waldump -p <COPY>/pg_wal -t <TIMELINE> -s $(printf '%X/%X' $((<LSN> >> 32)) $((<LSN> & 0xFFFFFFFF)))
            | grep COMMIT
      - warning: "`pg_rewind` or a reinitialization from the leader now discards the lost commits on this member."
        say: Only then repair the network, and start Patroni there.
      - Start the copy without Patroni, where it can reach neither the cluster nor its WAL archive. Transfer the missing rows
        manually.
    tried_with: Patroni 4.1.5, etcd 3.7.5
    tried_versions: {patroni: "4.1"}
    depends_on: {tried: [failsafe_mode, synchronous_mode, waldir, bin_dir], untried: [citus, standby_cluster, operator]}
    source: Patroni documentation, "Replication modes" and "patronictl"

import:
  programs: [patroni, patroni.py]
  images: ["*patroni*", "spilo*"]
  version: ["@tag"]
  # Many tags have the version of PostgreSQL, or of Spilo.
  tags: {"@image=*spilo*": {"*": unknown}, "@image": {"1.6.#*": "1.6", "2.*.#*": "2.*", "3.*.#*": "3.*", "4.*.#*": "4.*"}}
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
  # `nofailover: false` wins over a priority of 0.
  priority_tag: {"3.0.2": "", "3.2": "*failover_priority & !*failover_priority=0 & !*failover_priority=-*"}
  priority_if: {"*failover_priority=0 & !*nofailover=false": 0, "*failover_priority=-* & !*nofailover=false": 0}
  priority_max: 2147483647
  named_by: [PATRONI_CITUS_GROUP, citus.group, PATRONI_SCOPE, scope, SCOPE, metadata.name]
  count: [spec.numberOfInstances, spec.instances.%.replicas, instances.%.replicas, replicaCount]
  own_name: [PATRONI_NAME, name]
  show: "`patronictl list` lists them"
  notes:
    replicaCount: the chart can have its own defaults; import the output of `helm template`
    "*bootstrap.dcs.* & !ttl": these values applied only at bootstrap; `patronictl show-config` prints the current ones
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
  spelling: {namespace: path, PATRONI_NAMESPACE: path, "*synchronous_commit": any case, "*synchronous_mode": any case}
  must_fit:
    - {different: [name, PATRONI_NAME], kind: identity}
    - {equal: [scope, PATRONI_SCOPE], kind: identity, if_new: true}
    - {equal: [namespace, PATRONI_NAMESPACE], default: {"scope & !@image": service}, kind: identity, if_new: true,
      unless: ["kubernetes.*", "PATRONI_KUBERNETES_*"]}
    - {equal: ["etcd*.password", "PATRONI_ETCD*_PASSWORD"], among: ["etcd*.username", "PATRONI_ETCD*_USERNAME"],
      say: the password for the DCS, kind: auth}
    - equal: [postgresql.authentication.replication.password, PATRONI_REPLICATION_PASSWORD]
      among: [postgresql.authentication.replication.username, PATRONI_REPLICATION_USERNAME]
      unless: ["*pg_hba=host*replication*trust", "*.replication.sslcert"]
      say: the replication password
      kind: auth
    - {not_loopback: [restapi.connect_address, PATRONI_RESTAPI_CONNECT_ADDRESS], say: "`restapi.connect_address`", kind: address}
    - {not_loopback: [postgresql.connect_address, PATRONI_POSTGRESQL_CONNECT_ADDRESS], say: "`postgresql.connect_address`", kind: address}
  questions:
    maximum_lag_on_failover:
      if: ["*maximum_lag_on_failover=0"]
      does: is `maximum_lag_on_failover` 0 on purpose? Patroni then never promotes a replica that is one byte behind
    pause: {if: [pause=true, "*dcs.pause=true"], does: "is `pause` set only for maintenance? It disables automatic failover"}
    synchronous_commit:
      # A member's own parameters override those of the DCS.
      if:
        - "*synchronous_commit=false & !postgresql.parameters.synchronous_commit=true & !postgresql.parameters.synchronous_commit=remote_*"
        - "*synchronous_commit=local & !postgresql.parameters.synchronous_commit=true & !postgresql.parameters.synchronous_commit=remote_*"
      if_any_member: ["*synchronous_mode=true", "*synchronous_mode=quorum"]
      does: do your clients set `synchronous_commit` to `on` themselves? Otherwise commits do not wait for the synchronous
        standby, and a failover can lose them
    nosync:
      # `nosync: false` wins over a priority of 0.
      if: ["*tags.nosync=true", "*tags.nostream=true", "*tags.sync_priority=0 & !*tags.nosync=false",
        "*tags.sync_priority=-* & !*tags.nosync=false"]
      if_any_member: ["*synchronous_mode=true", "*synchronous_mode=quorum"]
      unless_without: 2
      not_counting: ["*tags.nofailover=true", "*failover_priority=0 & !*nofailover=false", "*failover_priority=-* & !*nofailover=false"]
      does: can at least two members be the synchronous standby, and be promoted? This tag excludes a member, and without such a
        standby there is no failover
  left_out:
    pause: {if: [pause=true, "*dcs.pause=true"], does: "in maintenance mode, Patroni performs no failover at all"}
    zookeeper: {if: ["zookeeper.*", "exhibitor.*", "*ZOOKEEPER_HOSTS"],
      does: "the DCS is ZooKeeper, not etcd; it limits ttl to 20 of its ticks, usually 40 s"}
    consul: {if: ["consul.*", "PATRONI_CONSUL_*"], does: "the DCS is Consul, not etcd; its sessions can expire after half of ttl"}
    kubernetes: {if: [kind=postgresql, kind=PostgresCluster, kind=PerconaPGCluster, "kubernetes.*", "PATRONI_KUBERNETES_*"],
      does: "the DCS is the Kubernetes API, not etcd itself, so it is also unavailable while the API servers are"}
    raft: {if: ["raft.self_addr", PATRONI_RAFT_SELF_ADDR], does: "the members form their own DCS, so a majority of them must be up"}
    synchronous_mode: {if: "*synchronous_mode=quorum", does: any replica can acknowledge a write}
    synchronous_node_count: {default: 1, does: a write waits for several replicas}
    synchronous_cross_site: {default: any, does: the sites of the members decide which one can be the synchronous standby}
    site: {if: [site, PATRONI_SITE], does: a failover prefers the members in the site of the last primary}
    maximum_lag_on_syncnode: {default: -1, does: another replica replaces a lagging synchronous standby}
    primary_race_backoff: {default: 0, does: replicas delay the leader race while they still receive WAL}
    primary_start_timeout: {default: 300, does: "if only PostgreSQL crashes, the failover is delayed by this time"}
    master_start_timeout: {default: 300, does: "if only PostgreSQL crashes, the failover is delayed by this time"}
    primary_stop_timeout: {default: 0, does: Patroni kills a primary that stops slowly}
    check_timeline: {default: false, does: a replica on an older timeline is not promoted}
    nosync: {default: false, does: this member never becomes the synchronous standby}
    watchdog: {if: [watchdog.mode=required, watchdog.mode=automatic], does: a watchdog resets a leader whose Patroni hangs}
    standby_cluster: {if: ["*standby_cluster.*", "spec.standby.* & !spec.standby.enabled=false"], does: the leader replicates from another cluster and accepts no writes}

covers: the leader key and its lease, the leader race, replication lag, switchovers, failsafe_mode, nofailover, failover_priority
  (`cluster.priorities` are one lower, so -1 never leads), synchronous_mode with one standby, a DCS of any number of etcd servers,
  and the bug of 3.0.2 in which a paused leader overwrites its successor's key
leaves_out: a crash of Patroni that leaves PostgreSQL running, crash recovery, several synchronous standbys, quorum commit, and
  watchdogs. Also that a demoted primary does not finish its shutdown while its replicas are unreachable. So after a partition of
  all members, Patroni can promote a replica and lose writes, where the model returns to the old primary
