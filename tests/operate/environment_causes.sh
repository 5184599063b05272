#!/usr/bin/env bash
# environment_causes.sh CONCLAVE: the advice names the trouble of the environment before any setting.
# shellcheck source=tests/operate/helpers/environment_causes
source "$(dirname "$0")/helpers/environment_causes"

# A bad link explains a failure that Conclave has added. More members would only hide it.
ask tune lease-lossy-uplink.yaml --set duration=2m --set 'faults=[]'
begins answer 'The problem: the link of n1 loses 60 % of its packets.%First repair the link of n1.'
is 'findings[0].needs_repair' 1

# n3 leads first, but gets no blame if the others pause as it does, also in entries of their own.
cluster 'hiccups:' '  - {pause: n1, every: 50s..70s, for: 5s..8s}' '  - {pause: n2, every: 60s, for: 7s}' \
    '  - {pause: n3, every: 50s..70s, for: 5s..8s}'
ask tune "$work/a.yaml" --vary zookeeper.syncLimit=2..5
begins answer 'The problem: all members pause'
is 'findings[0].needs_repair' 0

# The cure of another problem does not count as the cure of timeouts that are shorter than the user has asked for.
scenario '{duration: 10m, system: keepalived, cluster: {nodes: 3}}'
ask review "$work/a.yaml" --ride-out=5s
begins 'verdicts[0].headline' '%Choose a track_script%Choose advert_int 3'

# Turning a quorum off is never the recommendation, whatever the options ask for.
scenario '{duration: 30s, algorithm: bully, bully: {require_majority: true}, cluster: {nodes: 3}, faults: [{at: 10s, for: 10s, crash: [n2, n3]}]}'
ask tune "$work/a.yaml"
is ruling trade
begins answer '%require_majority false%a partition can cause split brain'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' 'n2 and n3 crash, so outages are too long. The fix is a trade-off'
for option in --prefer=availability '--require=availability > 90%'; do
    ask tune "$work/a.yaml" "$option"
    omits 'Choose require_majority'
done

# Unequal intervals are a misconfiguration. Its fix is no trade-off, although two masters need no failover.
scenario '{duration: 1m, system: keepalived, cluster: {nodes: 2, overrides: {n2: {keepalived.advert_int: 2}}}}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' '%split brain can occur. Choose the same settings on all members'
omits 'instead of 0 s' 'needs no quorum'
ends_with 0,1 run "$work/a.yaml"
says 'is 1s on n1, but 2s on n2' 'two masters could commit'
omits 'by design'
ends_with 0 run "$work/a.yaml" --set keepalived.version=3
omits 'two masters'

# An outage and a storm share one result of the table of changes.
scenario '{duration: 20s, algorithm: raft, cluster: {nodes: 3}, faults: [{at: 5s, crash: leader}, {at: 5s, for: 10s, disk_stall: all}]}'
ask tune "$work/a.yaml"
begins answer '%None of %problem with election storms'
holds "j ->> 'answer' NOT LIKE '%None of %None of %'"

# If no change is complete, a fix of the split brain still gets the timeouts that stop most elections.
scenario '{duration: 6s, algorithm: bully, cluster: {nodes: 5}, workload: {interval: 10ms, guard: none},' \
    'network: {latency: 200us..500us, links: [{between: [n1, n2], loss: 60%}, {between: [n1, n3], loss: 60%},' \
    '{between: [n1, n4], loss: 60%}, {between: [n1, n5], loss: 60%}]}}'
ask review "$work/a.yaml"
begins 'verdicts[0].headline' '%require_majority true, heartbeat_interval'
