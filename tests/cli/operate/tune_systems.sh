#!/usr/bin/env bash
# tune_systems.sh CONCLAVE: `conclave tune` knows the remedies and the limits of each system.
# shellcheck source=tests/cli/operate/helpers/tune_advice
source "$(dirname "$0")/helpers/tune_advice"

# Other systems have other remedies. ReleaseOnCancel is none, because it lets an isolated holder act for too long.
known k8s-rolling-update --set 'expect=[downtime.max < 10s]'
rules choose 'kubernetes.leader-elect-lease-duration=*'
passes_anew --set 'expect=[downtime.max < 10s]'
known patroni-frozen
rules choose patroni.synchronous_mode=true
holds "j -> '\$.cures[0].removes' LIKE '%lost_writes%'"
tune "system: mongodb, mongodb: {arbiters: 1}, workload: {acknowledged_by: majority}"
rules choose mongodb.arbiters=0
finds "now ->> 'lost_time_per_year' > 3600"
known keepalived-blocked
holds "j ->> 'ruling' = 'no_cure' AND j ->> 'found'"
# A killed server stays away for as long with any timeout. A replica helps only together with a third sentinel.
known one-redis-full
holds "j -> 'cures' LIKE '%cluster.nodes%' AND j -> 'cures' LIKE '%redis_sentinel.sentinels%'"

is_large_sample || exit 0

# Longer timeouts outlast the stalls of 3 s. Clients still wait, and the answer says so.
known etcd-slow-disk --set duration=5m
holds "$(chosen etcd.election-timeout) BETWEEN 4000 AND 6000 AND j -> '\$.cures[0].remains' LIKE '%outage%'"
# A store that stalls needs longer timeouts, as far as the expectations allow.
pauses="faults: [{every: 4m..6m, for: 12s..19s, pause: s1}]"
tune "system: kubernetes, $pauses"
finds "best ->> '\$.hiccups[3].seconds' >= 19 AND best ->> '\$.false_failovers_per_day.value' < 1.0 / 30 AND best ->> 'crash_outage_p99' < 90"
# Hiccups count at their rate, however short the scenario is.
tune 'system: kubernetes, hiccups: [{pause: store, every: 1d, for: "lognormal(5s, 0.5)"}]'
finds "j ->> 'ruling' = 'choose' AND best ->> 'leader_changes_per_year' < now ->> 'leader_changes_per_year'"

# No run shows a problem with the default, but the answer has the makers' advice for production.
tune "system: consul"
rules keep
holds "j ->> 'notes' LIKE '%raft_multiplier%production%'"
# A scenario without hiccups does not show that settings far below the defaults are enough.
tune "system: kubernetes, kubernetes: {leader-elect-lease-duration: 4s, leader-elect-renew-deadline: 2s, leader-elect-retry-period: 500ms}"
is ruling keep
holds "j ->> 'notes' LIKE '%--ride-out%'"
finds "EXISTS (SELECT 1 FROM json_each(j, '\$.candidates') WHERE value ->> 'rides_out' > now ->> 'rides_out')"

# Shorter ticks shorten neither initLimit nor sessions.
tune "system: zookeeper" --vary zookeeper.tickTime=400..500
holds "j ->> 'change' GLOB '*tickTime=500?minSessionTimeout=4000?maxSessionTimeout=40000?initLimit=40'"
# --ride-out says where the system's limit is.
tune "system: etcd" --ride-out 60s
rules no_cure
is found 0
holds "j -> 'candidates' LIKE '%\"50000\"%'"
tune "system: curator" --ride-out 60s --vary curator.sessionTimeoutMs=30000..200000
is found 0

# More remedies.
known patroni-etcd-away
rules choose patroni.failsafe_mode=true
known vault-dead-voters
rules choose 'vault.cleanup_dead_servers=true,*min_quorum=3,*threshold=60'
known mongodb-priority0
rules choose 'cluster.priorities={}'
# A crash that leaves the cluster down is a problem, also if the scenario has none.
known sentinel-quorum3 --set faults=[] --set redis_sentinel.down-after-milliseconds=2000
rules choose redis_sentinel.quorum=2
holds "json_type(j, '\$.crash') = 'null' AND j ->> '\$.harms[0].harm' = 'stays_down'"
# A single server cannot outlive a crash, but its lossy way to the store has a cure.
known one-patroni-full --set phases=fixed
holds "j -> 'cures' LIKE '%cluster.nodes%' AND j -> '\$.cures[0].removes' LIKE '%outage%'"
holds "json_type(j, '\$.crash') = 'null' AND j ->> '\$.harms[0].harm' = 'stays_down'"
# The budget ends in this search, before the trials of the next shorter ttl. So the answer must not call its own ttl needed.
holds "(SELECT value ->> 'reason' = 'budget' AND value ->> 'trial' ISNULL FROM json_each(j, '\$.cures[0].needed')
    WHERE value -> 'set' LIKE '%ttl=60%')"
# It may do so only because the next shorter one has failed a trial.
known one-patroni-full --set phases=fixed --budget 2d
holds "(SELECT value ->> 'reason' = 'trial' AND value ->> 'trial' NOT NULL FROM json_each(j, '\$.cures[0].needed')
    WHERE value -> 'set' LIKE '%ttl=50%')"
# With a preference, longer timeouts are no trade.
known etcd-slow-disk --set duration=5m --set leader_change_cost=30s
rules choose '*election-timeout=*'
known etcd-slow-disk --set duration=5m --require 'elections < 2'
rules choose '*election-timeout=*'
is 'requirements[0].verdict' passed
tune "system: kubernetes, $pauses, expect: [downtime.max < 45s]"
finds "j ->> '\$.goals[0].met' AND best ->> 'outage_p99' < 45"
# The makers' advice does not replace a value that the user chose.
tune "system: consul, consul: {raft_multiplier: 2}" --failures 200/year
rules keep
# That advice is not meant for a slow network.
tune "system: consul" --set network.latency=100ms
rules keep
# A fraction of a second does not keep shorter settings out.
tune "system: kubernetes, kubernetes: {leader-elect-retry-period: 500ms}" --prefer downtime.p99
finds "best ->> 'crash_outage_p99' < 10"
# A lost machine takes ZooKeeper ten seconds.
tune "system: zookeeper" --prefer downtime.p99
finds "best ->> 'crash_outage_p99' < (now ->> 'crash_outage_p99') / 2 AND j ->> 'change' GLOB '*syncLimit=[12]*'"
holds "j ->> 'while_members_differ' <> ''"
# Timeouts that are too short for the network.
tune "algorithm: raft, raft: {election_timeout: 50ms..100ms, heartbeat_interval: 20ms}" --set network.latency=100ms --set duration=30s
finds "j ->> 'ruling' = 'choose' AND best ->> 'crash_outage_p50' < 3"
# --ride-out takes the smallest change. No setting outlasts a limit of the network.
known patroni-long-ttl --ride-out 30s
rules choose 'patroni.retry_timeout=[345][0-9]'
tune "system: zookeeper" --ride-out 10s --set network.keep_alive=10s
is found 0
# The values up to the longest that a system takes are tried.
tune "system: nomad" --ride-out 3s
rules choose 'nomad.raft_multiplier=*'
finds "best ->> 'rides_out' >= 3"
# ZooKeeper clamps Curator's default session, so both settings must grow.
tune "system: curator" --ride-out 15s
rules choose 'curator.sessionTimeoutMs=*,curator.tickTime=*'
# A value that the system clamps to the present one is no alternative.
tune "system: kafka_zookeeper, kafka_zookeeper: {zookeeper.session.timeout.ms: 600}"
holds "NOT EXISTS (SELECT 1 FROM json_each(j, '\$.candidates') WHERE NOT value ->> 'now'
    AND value ->> '\$.settings[0].value' + 0 <= 4000)"
echo "tune does no harm"
