#!/usr/bin/env bash
# environment_causes.sh CONCLAVE: the advice names the trouble of the environment before any setting.
# shellcheck source=tests/cli/operate/helpers/environment_causes
source "$(dirname "$0")/helpers/environment_causes"

# A bad link explains a failure that Conclave has added. More members would only hide it.
ask tune lease-lossy-uplink.yaml --set duration=2m --set 'faults=[]'
repairs 'the link of n1'

# n3 leads first, but gets no blame if the others pause as it does, also in entries of their own.
cluster 'hiccups:' '  - {pause: n1, every: 50s..70s, for: 5s..8s}' '  - {pause: n2, every: 60s, for: 7s}' \
    '  - {pause: n3, every: 50s..70s, for: 5s..8s}'
ask tune "$work/a.yaml" --vary zookeeper.syncLimit=2..5
blames 'all members pause'
is 'findings[0].needs_repair' 0

# The cure of another problem does not count as the cure of timeouts that are shorter than the user has asked for.
scenario '{duration: 10m, system: keepalived, cluster: {nodes: 3}}'
ask review "$work/a.yaml" --ride-out=5s
advises keepalived.track_script=true
finds "value ->> 'harm' = 'leader_changes' AND value ->> 'cured'"
holds "$advised GLOB '*advert*'"

# Turning a quorum off is never the recommendation, whatever the options ask for.
scenario '{duration: 30s, algorithm: bully, bully: {require_majority: true}, cluster: {nodes: 3}, faults: [{at: 10s, for: 10s, crash: [n2, n3]}]}'
ask tune "$work/a.yaml"
never_drops_quorum() { holds "j ->> 'ruling' <> 'choose' OR j -> 'set' NOT LIKE '%require_majority%'"; }
never_drops_quorum
blames 'n2 n3 crash' outage
ask review "$work/a.yaml"
avoids require_majority
for option in --prefer=availability '--require=availability > 90%'; do
    ask tune "$work/a.yaml" "$option"
    never_drops_quorum
done

# Unequal intervals are a misconfiguration. Its fix is no trade-off, although two masters need no failover.
scenario '{duration: 1m, system: keepalived, cluster: {nodes: 2, overrides: {n2: {keepalived.advert_int: 2}}}}'
ask review "$work/a.yaml"
finds "value ->> 'harm' = 'two_writers' AND value ->> 'cured'"
advises 'cluster.overrides={}'
omits 'instead of 0 s' 'needs no quorum'
ends_with 0,1 run "$work/a.yaml"
says 'is 1s on n1, but 2s on n2' 'two masters could commit'
ends_with 0,1 run "$work/a.yaml" --json && is 'harms[0].harm' two_writers && is 'harms[0].by_design' 0
ends_with 0 run "$work/a.yaml" --set keepalived.version=3 --json && is metrics.split_brain 0

# No timeout shortens an outage in which no disk works.
scenario '{duration: 20s, algorithm: raft, cluster: {nodes: 3}, faults: [{at: 5s, crash: leader}, {at: 5s, for: 10s, disk_stall: all}]}'
ask tune "$work/a.yaml"
blames 'the disks of all members stall' outage
holds "j -> 'cures' = '[]' OR j -> '\$.cures[0].remains' LIKE '%outage%'"

# If no change is complete, a fix of the split brain still gets the timeouts that stop most elections.
scenario '{duration: 6s, algorithm: bully, cluster: {nodes: 5}, workload: {interval: 10ms, guard: none},' \
    'network: {latency: 200us..500us, links: [{between: [n1, n2], loss: 60%}, {between: [n1, n3], loss: 60%},' \
    '{between: [n1, n4], loss: 60%}, {between: [n1, n5], loss: 60%}]}}'
ask review "$work/a.yaml"
advises bully.require_majority=true bully.detection_timeout
