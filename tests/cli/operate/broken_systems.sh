#!/usr/bin/env bash
# broken_systems.sh CONCLAVE: the advice names the misconfigurations of each system.
# shellcheck source=tests/cli/operate/helpers/broken_clusters
source "$(dirname "$0")/helpers/broken_clusters"

# A storm that only an idle cluster has. Its cause is a setting of the user.
ask tune kafka-short-fetch.yaml --set duration=1m --set 'workload.interval=50ms'
problem stays_down kafka.controller.quorum.fetch.timeout.ms
chooses 'kafka.controller.quorum.fetch.timeout.ms=*'
# Without the writes, the scenario has the storm. The file of `tune` shows the same one.
ask tune kafka-short-fetch.yaml --set duration=1m -o "$work/tuned.yaml"
changes="(SELECT value ->> 'count' FROM json_each(j, '\$.harms') WHERE value ->> 'harm' = 'leader_changes')"
storm=$(query "SELECT $changes FROM answer")
ask sweep "$work/tuned.yaml" --variant present --seeds 1..20 --db "$work/tuned.db"
holds "abs($changes - $storm) < 0.1 * $storm AND $storm > 100"

# A timeout far above the range gets one inside it, although the budget does not suffice for its trials.
ask review mongodb-day.yaml
problem outage mongodb.electionTimeoutMillis
changes 'mongodb.electionTimeoutMillis=*'
holds "CAST(j ->> '\$.changes[0].settings[0].value' AS INTEGER) BETWEEN 5000 AND 70000"
holds "j -> 'untried' <> '[]' AND j ->> '\$.crash.p50' IS NULL AND json_type(j, '\$.crash') = 'object'"
cp "$work/out" "$work/parallel"

# More members come with a site, and before a weaker setting.
ask tune etcd-4-two-sites.yaml
chooses 'cluster.nodes=5,cluster.regions={*third_site: ?n5?}'

# Members that share a machine need other machines, not more members.
cluster 'system: etcd'
ask tune "$work/a.yaml" --set 'cluster.machines={m1: [n1, n2], m3: [n3]}'
chooses 'cluster.machines={m1: ?n1?, m3: ?n3?}'

# Inside the range, a timeout is no finding.
ask review zookeeper-image-defaults.yaml
is 'verdicts[0].verdict' nothing_to_change
reassures

# Other causes have other cures.
ask tune bully-wan.yaml
chooses '*bully.message_delay=*'
ask tune raft-slow-fsync.yaml
blames 'disks of all members'
chooses 'raft.election_timeout=*'
cures raft-slow-fsync.yaml stays_down
ask tune etcd-one-bad-disk.yaml
problem leader_changes
finds "value ->> 'trouble' LIKE '%disk of n1%' AND value ->> 'needs_repair' AND j ->> 'ruling' <> 'keep'"
ask tune consul-fast-rolling.yaml # its restarts overlap
finds "value ->> 'trouble' IS NOT NULL"
chooses cluster.nodes=5
ask tune etcd-mixed-timeouts.yaml
problem outage etcd.heartbeat-interval
chooses 'cluster.overrides={}'
ask tune nomad-two-servers.yaml
chooses cluster.nodes=3
ask tune curator-long-gc.yaml
problem two_writers
chooses '*workload.guard=fencing*'
cures curator-long-gc.yaml two_writers

# The default is not always the cure, and a setting that buys safety stays if it can.
ask tune sentinel-minreplicas2.yaml
problem stays_down redis_sentinel.min-replicas-to-write
chooses redis_sentinel.min-replicas-to-write=1
cluster 'system: patroni' 'patroni: {synchronous_mode: true, synchronous_mode_strict: true}'
ask tune "$work/a.yaml" --set cluster.nodes=2
chooses cluster.nodes=3

# Two failures at once are normal only if the defaults do not survive them either.
cluster 'system: etcd'
ask survive "$work/a.yaml"
finds "value ->> 'normal' AND value ->> 'harm' = 'stays_down'"
reassures
ask review sentinel-quorum-3/?/*.conf --nodes 3
problem stays_down redis_sentinel.quorum
changes redis_sentinel.quorum=2

# No sensible timeout rides out this pause of 2 s, so its one leader change is normal.
ask tune quickstart --set network.loss=0%
reassures

# A session outlasts exactly one ping, whatever its length is.
cluster 'system: curator' 'curator: {sessionTimeoutMs: 20000}'
ask review "$work/a.yaml"
reassures

ask review keepalived-no-script.conf
changes keepalived.track_script=true
refuses '--budget must be at least 1h' survive "$work/a.yaml" --budget 1s

# ---- The large sample ----
is_large_sample || exit 0

# The end of the budget does not depend on the number of jobs, and it gives no pass.
ask review mongodb-day.yaml --jobs 1
cmp "$work/out" "$work/parallel" || fail 'the end of the budget depends on the number of jobs'
ends_with 0 survive mongodb-day.yaml
says 'not tried' 'electionTimeoutMillis'
omits 'survives the|^Keep'
ends_with 1 survive mongodb-day.yaml --require 'safety_violations == 0'

# The store needs a third site, too.
ask tune patroni-two-sites.yaml
chooses 'cluster.regions={*third_site: ?s2?}'

# A setting other than the timeout can make failovers slow, even if the median is fast: a third of them need a second round.
cluster 'system: kafka' 'kafka: {controller.quorum.election.timeout.ms: 30000}'
ask tune "$work/a.yaml"
problem outage kafka.controller.quorum.election.timeout.ms
holds "j ->> '\$.candidates[0].crash_outage_p50' < 3"

# The range of etcd has a lower end, too.
cluster 'system: etcd' 'etcd: {heartbeat-interval: 10, election-timeout: 100}'
ask tune "$work/a.yaml"
chooses '*etcd.election-timeout=*'
# The upper end grows with the network.
cluster 'system: etcd' 'etcd: {heartbeat-interval: 600, election-timeout: 6000}'
ask tune "$work/a.yaml" --set network.latency=275ms
reassures
ask tune "$work/a.yaml"
problem outage etcd.heartbeat-interval

# In a long scenario, a default with far more heartbeats must not take the budget from the cure.
ask tune mongodb-micro-partitions --variant plain
chooses '*raft.pre_vote=true*'

# Two servers of the store share a machine.
cluster 'system: kubernetes' 'kubernetes: {store: replicated, store_nodes: 3}'
ask review "$work/a.yaml" --set 'cluster.machines={m1: [n1, s1, s2]}'
is 'changes[0].settings[0].value' '{m1: [n1, s1]}'

# Below the range, the longer timeout lies in the range.
ask review mongodb-20ms.js
changes 'mongodb.electionTimeoutMillis=*'
holds "CAST(j ->> '\$.changes[0].settings[0].value' AS INTEGER) BETWEEN 5000 AND 70000"

# The store has too few servers.
cluster 'system: curator' 'curator: {store: replicated, store_nodes: 2}'
ask review "$work/a.yaml"
changes curator.store_nodes=3

# No member may lead.
cluster 'system: patroni' 'patroni: {nofailover: true}'
ask tune "$work/a.yaml"
chooses patroni.nofailover=false
holds "j ->> '\$.cures[0].cost' LIKE '%can become leader%'"
