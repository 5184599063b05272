#!/usr/bin/env bash
# environment_systems.sh CONCLAVE: the advice names the defects of machines and links, for each system.
# shellcheck source=tests/operate/helpers/environment_causes
source "$(dirname "$0")/helpers/environment_causes"

# Two faults need two changes, and the answer names all four.
scenario '{duration: 2m, system: etcd, etcd: {pre-vote: false}, cluster: {nodes: 3}, network: {latency: 1ms}, workload: {interval: 200ms, guard: auto},' \
    'faults: [{every: 37s, for: 12s, isolate: follower}, {every: 55s, for: 2500ms, disk_stall: leader}]}'
ask tune "$work/a.yaml"
begins answer 'The problem: a follower is isolated%disk%stalls%Choose pre-vote true, %election-timeout'

# It gets the blame if it differs.
cluster 'hiccups: [{pause: n3, every: 50s..70s, for: 5s..8s}]'
ask tune "$work/a.yaml" --vary zookeeper.syncLimit=2..5
says 'First eliminate the pauses of n3'

# No single outage is longer than a failover, but defects bring them all. The headline has both.
ask review vault-dead-and-slow.yaml --set duration=20m
begins 'verdicts[0].headline' 'n3 is down, and the disk of n2 stalls, so outages are too long. First bring n3 back, and repair'
ends_with 0 review vault-dead-and-slow.yaml --set duration=20m
says 'With all members up, it survives'

# Heavy packet loss gets all the blame, but must not hide a dead member.
scenario '{duration: 1m, system: etcd, cluster: {nodes: 5}, network: {latency: 1ms, loss: 40%}, faults: [{at: 10s, crash: n3}]}'
ask tune "$work/a.yaml" --vary etcd.election-timeout=1000..1200
begins answer 'Note that n3 is down from 10 s on. %the network loses 40'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' 'n3 is down. Apart from that, the network loses 40'

# Of two problems, that of the scenario comes first, and each has its own answer.
ask review keepalived-firewall.yaml
begins 'verdicts[0].headline' 'messages from n1 do not reach n2, so split brain can occur. No fix was found for that%Choose vrrp_script.weight 0'

# So does split brain after a single fault that names no machine.
scenario '{duration: 1m, system: keepalived, cluster: {nodes: 2}, faults: [{at: 10s, for: 30s, block: {from: leader, to: follower}}]}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' 'messages from the master do not reach a backup, so split brain can occur.%Also, %track_script'

# Without faults, the length of a run means nothing to the user.
ask tune raft-slow-fsync.yaml
begins answer 'The problem: the disks of all members take up to'
omits 'another problem' # the cluster also stays down without the crash
cluster
ask tune "$work/a.yaml" --set system=etcd --set 'etcd={heartbeat-interval: 100, election-timeout: 500}' --set network.loss=30%
says 'The cluster has an election about every'

# A defect counts although it does harm only in the runs in which its machine leads.
scenario '{duration: 10m, system: vault, cluster: {nodes: 3}, workload: {interval: 1s}, faults: [{every: 60s..90s, for: 5s..7500ms, disk_stall: n1}]}'
ask tune "$work/a.yaml" --vary vault.performance_multiplier=5..6
begins answer 'The problem: the disk of n1 stalls%First repair the disk of n1'

# Pauses that cause no election can still stop the writes for too long.
scenario '{duration: 1m, system: etcd, cluster: {nodes: 3}, workload: {interval: 100ms}, hiccups: [{pause: all, every: 8s..14s, for: 500ms..750ms}]}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' 'all members pause, so outages are too long.'

# A cure of rare elections is no answer to these outages, nor is one that makes them much longer.
scenario '{duration: 20m, system: kubernetes, cluster: {nodes: 3}, workload: {interval: 2s, guard: fencing},' \
    'hiccups: [{pause: all, every: 160s..280s, for: 10s..15s}]}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' 'all members pause, so outages are too long. None of % changes helps'
scenario '{duration: 3m, system: nomad, cluster: {nodes: 3}, workload: {interval: 300ms}, hiccups: [{pause: all, every: 24s..42s, for: 4500ms..6750ms}]}'
ask review "$work/a.yaml"
omits 'raft_multiplier 10'

# Bully waits for a heartbeat only as long as a message may travel, so a longer heartbeat alone does not help against pauses.
scenario '{duration: 6s, algorithm: bully, cluster: {nodes: 3}, network: {latency: 200us..500us}, bully: {require_majority: true},' \
    'workload: {interval: 10ms, guard: fencing}, hiccups: [{pause: all, every: 800ms..1400ms, for: 50ms..75ms}]}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' 'all members pause%heartbeat_interval %, message_delay '

# Trouble that hides what failures do can also hide a mistake: here, that two members survive no failure.
scenario '{duration: 3m, system: nomad, cluster: {nodes: 2, overrides: {n2: {disk.sync: 600ms..3s}}}, workload: {interval: 300ms}}'
ends_with 0,1 survive "$work/a.yaml"
says 'rerun this command after the fix'

# The pauses of one member stop the writes only while it leads.
scenario '{duration: 10m, system: mongodb, cluster: {nodes: 5}, network: {latency: 200us..500us}, workload: {interval: 1s},' \
    'hiccups: [{pause: n2, every: 80s..140s, for: 5s..7500ms}]}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' 'n2 pauses, so outages are too long. First eliminate the pauses of n2'

# Separate machines would help against the loss of m1, but the slow disk spoils that cure.
scenario '{duration: 3m, system: nomad, network: {latency: 200us..500us}, workload: {interval: 300ms},' \
    'cluster: {nodes: 3, machines: {m1: [n1, n2], m3: [n3]}, overrides: {n1: {disk.sync: 600ms..3s}}}}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' 'the disk of n1%First repair the disk of n1. Also, %m1. Review again after the repair'
omits 'no known fix'

# The heartbeat stays, so a second review has none to take back.
scenario '{duration: 12s, algorithm: raft, cluster: {nodes: 3}, network: {latency: 200us..500us},' \
    'workload: {interval: 20ms, guard: quorum}, hiccups: [{pause: all, every: 1600ms..2800ms, for: 100ms..150ms}]}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' '%Choose election_timeout 300ms..600ms;'

# With one member down, synchronous_mode would bring back the outages that a third member removes.
scenario '{duration: 30m, system: patroni, cluster: {nodes: 2}, workload: {interval: 3s},' \
    'faults: [{at: 90s, crash: n2}, {every: 9m..11m, for: 2m, crash: n1}]}'
ask review "$work/a.yaml"
says 'choose 3 members' 'synchronous_mode true, but validation runs show that it does not work together with the other changes'

# Five members get no advice of seven that only mitigates the problem.
scenario '{duration: 10m, system: mongodb, workload: {interval: 1s}, cluster: {nodes: 5, overrides: {n3: {disk.sync: 2s..10s}},' \
    'regions: {east: [n1, n4], west: [n2, n5], north: [n3]}}, network: {latency: 200us..500us}}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' '%First repair the disk of n3'
omits 'choose 7 members'

# A long timeout does not excuse the outage of a defect.
scenario '{duration: 10m, system: kubernetes, kubernetes: {leader-elect-lease-duration: 150}, cluster: {nodes: 3},' \
    'workload: {interval: 2s}, faults: [{at: 100s, block: {from: s1, to: n1}}]}'
ask tune "$work/a.yaml"
begins answer '%First repair the link from s1 to n1.%leader-elect-lease-duration 15, the default%only mitigates the problem'

# Trouble comes first even if the cluster copes with it. A fault that `logs` has guessed is called assumed.
scenario '{duration: 1m, system: etcd, cluster: {nodes: 3}, faults: [{at: 20s, crash: n1}]}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' 'n1 is down, which the cluster tolerates.'
cut='{at: 20s, for: 30s, isolate: leader}'
scenario "{duration: 1m, system: etcd, cluster: {nodes: 3}, faults: [$cut], observed: {changes: 1}, assumed: {faults.0: $cut}}"
ask tune "$work/a.yaml"
begins answer 'The assumed problem: the leader is isolated%Keep'

# A member with a slow disk seldom wins an election, so Conclave makes it the leader. A disk that keeps up is no trouble.
scenario '{duration: 1m, system: etcd, cluster: {nodes: 5, overrides: {n4: {disk.sync: 200ms..1s}}},' \
    'network: {latency: 200us..500us}, workload: {interval: 100ms}}'
ask tune "$work/a.yaml"
begins answer 'The problem: the disk of n4%After the choice of n4 as leader%First repair the disk of n4.'
sed -i 's/200ms..1s/60ms..120ms/' "$work/a.yaml"
ask tune "$work/a.yaml"
begins answer Keep

# Safety is not given up for a part of a cure, because the next review would ask for it again.
scenario '{duration: 30m, system: patroni, patroni: {synchronous_mode: true, synchronous_mode_strict: true}, cluster: {nodes: 3},' \
    'network: {latency: 200us..500us}, workload: {interval: 3s}, hiccups: [{pause: all, every: 4m..7m, for: 15s..22.5s}]}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' 'all members pause'
omits 'choose synchronous_mode false'

# A cure that leaves an election a day is not whole, even if it removes most of them.
scenario '{duration: 10m, system: zookeeper, zookeeper: {syncLimit: 1}, cluster: {nodes: 5}, network: {latency: 200us..500us},' \
    'workload: {interval: 1s}, hiccups: [{pause: all, every: 80s..140s, for: 10s..15s}]}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' '%Choose syncLimit 10'

# The cluster does not cope with a disk whose stalls stop the writes for a twentieth of the time, even without an election.
scenario '{duration: 10m, system: mongodb, cluster: {nodes: 3}, network: {latency: 200us..500us}, workload: {interval: 1s},' \
    'faults: [{every: 60s..90s, for: 5s..7.5s, disk_stall: n1}]}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' 'the disk of n1 stalls%First repair the disk of n1'

# A start that never ends does not hide how long the cluster has been down.
scenario '{duration: 4m, system: kafka, cluster: {nodes: 2}, workload: {interval: 400ms},' \
    'network: {latency: 200us..500us, links: [{between: [n2, n1], loss: 60%}]}}'
ask review "$work/a.yaml"
says 'the cluster stays down: it did not recover in the remaining'
omits 'in the remaining 0 s'
