#!/usr/bin/env bash
# environment_systems.sh CONCLAVE: the advice names the defects of machines and links, for each system.
# shellcheck source=tests/cli/operate/helpers/environment_causes
source "$(dirname "$0")/helpers/environment_causes"

# Two faults need two changes, and the answer names all four.
scenario '{duration: 2m, system: etcd, etcd: {pre-vote: false}, cluster: {nodes: 3}, network: {latency: 1ms}, workload: {interval: 200ms, guard: auto},' \
    'faults: [{every: 37s, for: 12s, isolate: follower}, {every: 55s, for: 2500ms, disk_stall: leader}]}'
ask tune "$work/a.yaml"
blames 'a random follower is isolated'
blames 'disk%stalls'
advises etcd.pre-vote=true etcd.election-timeout

# A member that pauses soon leads no more, but needs a repair.
cluster 'hiccups: [{pause: n3, every: 50s..70s, for: 5s..8s}]'
ask tune "$work/a.yaml" --vary zookeeper.syncLimit=2..5
holds "j ->> 'answer' LIKE '%Repair:%n3%'"

# Both defects are named, although no outage is much longer than a failover.
ask review vault-dead-and-slow.yaml --set duration=20m
holds "j ->> '\$.verdicts[0].headline' LIKE '%n3%the disk of n2%'"

# Heavy packet loss gets all the blame, but must not hide a dead member.
scenario '{duration: 1m, system: etcd, cluster: {nodes: 5}, network: {latency: 1ms, loss: 40%}, faults: [{at: 10s, crash: n3}]}'
ask tune "$work/a.yaml" --vary etcd.election-timeout=1000..1200
blames 'the network loses 40'
holds "j ->> 'answer' LIKE '%n3%'"
ask review "$work/a.yaml"
blames 'the network loses 40'
holds "j ->> '\$.verdicts[0].headline' LIKE '%n3%'"

is_large_sample || exit 0

# Of two problems, that of the scenario comes first, and each has its own answer.
ask review keepalived-firewall.yaml
is 'findings[0].harm' two_writers
is 'findings[0].cured' 0
blames 'messages from n1 to n2 are dropped' two_writers
advises vrrp_script.weight=0

# So does split brain after a single fault that names no machine.
scenario '{duration: 1m, system: keepalived, cluster: {nodes: 2}, faults: [{at: 10s, for: 30s, block: {from: leader, to: follower}}]}'
ask review "$work/a.yaml"
is 'findings[0].harm' two_writers
blames 'messages from the master to a random backup are dropped' two_writers
advises track_script

# Slow disks and a lossy network are causes, although they are no faults.
ask tune raft-slow-fsync.yaml
blames 'the disks of all members'
cluster
ask tune "$work/a.yaml" --set system=etcd --set 'etcd={heartbeat-interval: 100, election-timeout: 500}' --set network.loss=30%
blames 'the network loses 30'

# A defect counts although it does harm only in the runs in which its machine leads.
scenario '{duration: 10m, system: vault, cluster: {nodes: 3}, workload: {interval: 1s}, faults: [{every: 60s..90s, for: 5s..7500ms, disk_stall: n1}]}'
ask tune "$work/a.yaml" --vary vault.performance_multiplier=5..6
repairs 'the disk of n1 stalls'

# Pauses that cause no election can still stop the writes for too long.
scenario '{duration: 1m, system: etcd, cluster: {nodes: 3}, workload: {interval: 100ms}, hiccups: [{pause: all, every: 8s..14s, for: 500ms..750ms}]}'
ask review "$work/a.yaml"
blames 'all members pause' outage

# A cure of rare elections is no answer to these outages, nor is one that makes them much longer.
scenario '{duration: 20m, system: kubernetes, cluster: {nodes: 3}, workload: {interval: 2s, guard: fencing},' \
    'hiccups: [{pause: all, every: 160s..280s, for: 10s..15s}]}'
ask review "$work/a.yaml"
finds "value ->> 'trouble' = 'all members pause' AND value ->> 'harm' = 'outage' AND NOT value ->> 'cured'"
scenario '{duration: 3m, system: nomad, cluster: {nodes: 3}, workload: {interval: 300ms}, hiccups: [{pause: all, every: 24s..42s, for: 4500ms..6750ms}]}'
ask review "$work/a.yaml"
avoids raft_multiplier=10

# Bully waits for a heartbeat only as long as a message may travel, so a longer heartbeat alone does not help against pauses.
scenario '{duration: 6s, algorithm: bully, cluster: {nodes: 3}, network: {latency: 200us..500us}, bully: {require_majority: true},' \
    'workload: {interval: 10ms, guard: fencing}, hiccups: [{pause: all, every: 800ms..1400ms, for: 50ms..75ms}]}'
ask review "$work/a.yaml"
blames 'all members pause'
holds "$advised GLOB '*message_delay*' OR $advised GLOB '*detection_timeout*'"

# Trouble that hides what failures do can also hide a mistake: here, that two members survive no failure.
scenario '{duration: 3m, system: nomad, cluster: {nodes: 2, overrides: {n2: {disk.sync: 600ms..3s}}}, workload: {interval: 300ms}}'
ask survive "$work/a.yaml"
finds "value ->> 'harm' = 'stays_down'"

# The pauses of one member stop the writes only while it leads.
scenario '{duration: 10m, system: mongodb, cluster: {nodes: 5}, network: {latency: 200us..500us}, workload: {interval: 1s},' \
    'hiccups: [{pause: n2, every: 80s..140s, for: 5s..7500ms}]}'
ask review "$work/a.yaml"
repairs 'n2 pauses'

# The slow disk does not hide that the loss of m1 stops the cluster.
scenario '{duration: 3m, system: nomad, network: {latency: 200us..500us}, workload: {interval: 300ms},' \
    'cluster: {nodes: 3, machines: {m1: [n1, n2], m3: [n3]}, overrides: {n1: {disk.sync: 600ms..3s}}}}'
ask review "$work/a.yaml"
finds "value ->> 'harm' = 'stays_down' AND value ->> 'kind' = 'failure' AND value ->> 'trouble' ISNULL"
ends_with 0 review "$work/a.yaml"
matches '^Repair +repair the disk of n1'
# In a few of these runs n1 leads. Then the disk is a cause, but not that of the worst problem.
ends_with 0 review "$work/a.yaml" --set phases=fixed
matches '^Problem +no recovery .m1 lost' '^Cause +only for .*: the disk of n1'

# Pauses that only Raft's shortest timeouts notice need a longer one.
scenario '{duration: 12s, algorithm: raft, cluster: {nodes: 3}, network: {latency: 200us..500us},' \
    'workload: {interval: 20ms, guard: quorum}, hiccups: [{pause: all, every: 1600ms..2800ms, for: 100ms..150ms}]}'
ask review "$work/a.yaml"
advises raft.election_timeout

# With one member down, synchronous_mode would bring back the outages that a third member removes.
scenario '{duration: 30m, system: patroni, cluster: {nodes: 2}, workload: {interval: 3s},' \
    'faults: [{at: 90s, crash: n2}, {every: 9m..11m, for: 2m, crash: n1}]}'
ask review "$work/a.yaml"
advises cluster.nodes=3
avoids synchronous_mode=true

# Five members get no advice of seven that only mitigates the problem.
scenario '{duration: 10m, system: mongodb, workload: {interval: 1s}, cluster: {nodes: 5, overrides: {n3: {disk.sync: 2s..10s}},' \
    'regions: {east: [n1, n4], west: [n2, n5], north: [n3]}}, network: {latency: 200us..500us}}'
ask review "$work/a.yaml"
repairs 'the disk of n3'
avoids cluster.nodes=7

# A long timeout does not excuse the outage of a defect.
scenario '{duration: 10m, system: kubernetes, kubernetes: {leader-elect-lease-duration: 150}, cluster: {nodes: 3},' \
    'workload: {interval: 2s}, faults: [{at: 100s, block: {from: s1, to: n1}}]}'
ask tune "$work/a.yaml"
repairs 's1%n1'
is ruling no_cure
says 'not tried: shorter timeouts'

# A dead member is named even if the cluster copes with it. A fault that `logs` has guessed is called assumed.
scenario '{duration: 1m, system: etcd, cluster: {nodes: 3}, faults: [{at: 20s, crash: n1}]}'
ask review "$work/a.yaml"
holds "j ->> '\$.verdicts[0].headline' LIKE '%n1%'"
cut='{at: 20s, for: 30s, isolate: leader}'
scenario "{duration: 1m, system: etcd, cluster: {nodes: 3}, faults: [$cut], observed: {changes: 1}, assumed: {faults.0: $cut}}"
ask tune "$work/a.yaml"
is ruling keep
is 'assumptions[0].key' faults.0

# A member with a slow disk seldom wins an election, so Conclave makes it the leader. A disk that keeps up is no trouble.
scenario '{duration: 1m, system: etcd, cluster: {nodes: 5, overrides: {n4: {disk.sync: 200ms..1s}}},' \
    'network: {latency: 200us..500us}, workload: {interval: 100ms}}'
ask tune "$work/a.yaml"
repairs 'the disk of n4'
sed -i 's/200ms..1s/60ms..120ms/' "$work/a.yaml"
ask tune "$work/a.yaml"
is ruling keep

# Safety is not given up for a part of a cure, because the next review would ask for it again.
scenario '{duration: 30m, system: patroni, patroni: {synchronous_mode: true, synchronous_mode_strict: true}, cluster: {nodes: 3},' \
    'network: {latency: 200us..500us}, workload: {interval: 3s}, hiccups: [{pause: all, every: 4m..7m, for: 15s..22.5s}]}'
ask review "$work/a.yaml"
blames 'all members pause'
avoids synchronous_mode=false

# A cure that leaves an election a day is not whole, even if it removes most of them.
scenario '{duration: 10m, system: zookeeper, zookeeper: {syncLimit: 1}, cluster: {nodes: 5}, network: {latency: 200us..500us},' \
    'workload: {interval: 1s}, hiccups: [{pause: all, every: 80s..140s, for: 10s..15s}]}'
ask review "$work/a.yaml"
is 'changes[0].harm' leader_changes
is 'verdicts[0].ruling' choose # although waiting out the pauses doubles the downtime
holds "j -> '\$.changes[0].remains' NOT LIKE '%leader_changes%'"

# The cluster does not cope with a disk whose stalls stop the writes for a twentieth of the time, even without an election.
scenario '{duration: 10m, system: mongodb, cluster: {nodes: 3}, network: {latency: 200us..500us}, workload: {interval: 1s},' \
    'faults: [{every: 60s..90s, for: 5s..7.5s, disk_stall: n1}]}'
ask review "$work/a.yaml"
repairs 'the disk of n1 stalls'

# A timeout that reduces split brain is not shortened again for a faster failover.
scenario '{duration: 3m, system: keepalived, keepalived: {track_script: true, down_timer_adverts: 10}, workload: {interval: 300ms},' \
    'cluster: {nodes: 3, priorities: {n1: 150, n2: 140, n3: 130}},' \
    'network: {latency: 2ms..3ms, links: [{between: [n2, n1], loss: 40%}, {between: [n2, n3], loss: 40%}]}}'
ask review "$work/a.yaml"
is 'changes[0].settings[0].value' 20

# A cluster whose start never ends is down.
scenario '{duration: 4m, system: kafka, cluster: {nodes: 2}, workload: {interval: 400ms},' \
    'network: {latency: 200us..500us, links: [{between: [n2, n1], loss: 60%}]}}'
ask review "$work/a.yaml"
finds "value ->> 'harm' = 'stays_down'"
