#!/usr/bin/env bash
# review_systems.sh CONCLAVE: `conclave review` knows the changes and the recovery of each system.
# shellcheck source=tests/cli/operate/helpers/review
source "$(dirname "$0")/helpers/review"

# A cure with the present timeouts does not hide behind the point "now".
echo '{duration: 3m, system: etcd 3.4, cluster: {nodes: 3}, faults: [{every: 30s, for: 8s, isolate: follower}]}' >old.yaml
review 0 old.yaml -o page.html
inside page.html says 'r="14" class="point chosen"'

# The figures are those of survive, and the changes are ready to paste.
review 0 "$scenarios/patroni-witness.yaml" --json
"$conclave" survive "$scenarios/patroni-witness.yaml" --json >survive.json
for key in crash harms assumptions rides_out; do is $key "$(inside survive.json json $key)"; done
# Only a review tries a lost renewal, so its fixes can remove more.
failures="SELECT group_concat(json_remove(value, '\$.cures[0].removes')) FROM answer, json_each(j, '\$.failures')"
[ "$(query "$failures")" = "$(inside survive.json query "$failures")" ] || fail "the failures differ"
change_has patroni.failsafe_mode 'steps[0].lines' 'patronictl -c <PATRONI_YML> edit-config --force -s failsafe_mode=true'
change_has patroni.synchronous_mode 'steps[0].commands[0]' 'patronictl -c <PATRONI_YML> edit-config --force -s synchronous_mode=true'
change_has patroni.synchronous_mode 'steps[0].placeholders[0].name' '<PATRONI_YML>'
change_has patroni.failsafe_mode optional 1
change_has patroni.synchronous_mode optional 1
answers split_brain by_timing
answers renewal no
answers stalls not_checked

# A change has the user's lines and names, and no command that an operator would undo.
printf '%s\n' 'port 5000' 'sentinel monitor cache a 6379 3' 'sentinel down-after-milliseconds cache 5000' >sentinel.conf
printf '%s\n' 'replicaof a 6379' 'port 6379' >redis.conf
review 0 sentinel.conf redis.conf --nodes 3 --json
is 'changes[0].steps[0].commands[0]' 'redis-cli -h <SENTINEL_HOST> -p 5000 SENTINEL SET cache quorum 2'
is 'changes[1].steps[0].edits[0].file' redis.conf
is 'changes[1].steps[0].edits[0].action' add
printf '%s\n' 'kind: postgresql' 'spec:' '  numberOfInstances: 2' '  patroni: {failsafe_mode: false}' >zalando.yaml
review 0 zalando.yaml -o page.md
says 'In zalando.yaml:4, replace `failsafe_mode: false` with:' 'the operator undoes'
omits edit-config
inside page.md says 'failsafe_mode: true'

# After its changes, the cluster needs no more.
review 0 "$scenarios/patroni-witness.yaml" --json --set patroni.failsafe_mode=true --set patroni.synchronous_mode=true
verdict nothing_to_change
answers renewal yes

# A lease without fencing has two holders after a pause, and hands over only if the program asks for it.
review 0 "$scenarios/operator-slow-api.yaml" --json
answers split_brain no
answers stalls no
answers handover no
is 'verdicts[0].ruling' choose
is 'recovery[1].after' no_candidate
change_has workload.guard optional 1
holds "j -> 'changes' NOT LIKE '%ReleaseOnCancel%'" # beside the longer lease of the fix, it gives split brain
review 0 "$scenarios/operator-slow-api.yaml" --json --set faults=[] --set kubernetes.LeaderElectionReleaseOnCancel=true \
    --set workload.guard=fencing --ride-out 1s
answers split_brain yes
answers stalls yes
answers handover yes

# With a longer deadline, the release gives split brain. So it is no option, although fencing would hide that.
review 0 --system kubernetes --nodes 2 --set leader-elect-lease-duration=30s --set leader-elect-renew-deadline=20s \
    --set leader-elect-retry-period=4s --json
change_has workload.guard optional 1
change_has kubernetes.LeaderElectionReleaseOnCancel optional ''

# The changes were tested together: they meet the goal with new seeds.
echo '{duration: 2m, algorithm: bully, cluster: {nodes: 5}, expect: ["split_brain == 0"],
    bully: {detection_timeout: 1s, heartbeat_interval: 200ms}, network: {latency: 1ms..3ms},
    faults: [{at: 40s..50s, for: 5s..10s, partition: [[n1, n2, n3], [n4, n5]]}]}' >bully.yaml
review 1 bully.yaml --json
change_has bully.require_majority optional 0
mapfile -t all < <(query "SELECT '--set=' || (s.value ->> 'key') || '=' || (s.value ->> 'value')
    FROM answer, json_each(j, '\$.changes') AS c, json_each(c.value, '\$.settings') AS s")
ends_with 0 sweep bully.yaml "${all[@]}" --seeds 7001..7050 --db bully.db

# The standard fixes down_timer_adverts, so the interval grows. The terminal must show what that risks during the rollout.
review 1 --system keepalived --nodes 2 --set track_script=true --ride-out 5s
says 'keepalived.advert_int' 'two masters until the last machine' 'strict_mode off'

# A harm by design is no reason to change, but too short timeouts are.
review 0 --system keepalived --nodes 2 --set track_script=true -o page.md --json
answers handover yes
verdict nothing_to_change
holds "j ->> '\$.verdicts[0].headline' LIKE '%split brain%'"
knows_recovery
review 0 etcd.yml --set election-timeout=100 --set heartbeat-interval=20 --json
verdict change
change_has etcd.election-timeout optional 0

# A guard that the algorithm does not have prevents no split brain.
review 0 quickstart --set algorithm=bully --set workload.guard=quorum --set cluster.nodes=2 --set faults=[] --json
answers split_brain by_timing

# The output of a status command is no configuration.
echo '| 10.0.0.3:2379 | false | etcdserver: no leader |' >status.txt
review 0 status.txt --system etcd --nodes 3 --json
verdict cannot_tell

# The other systems know their recovery, too.
systems=consul
! is_large_sample || systems=$(system_names)
for system in $systems; do
    [[ $system != @(etcd|keepalived|curator) ]] || continue # two members of these have their own cases
    review 0 --system "$system" --nodes 2 -o page.md --json
    knows_recovery
done

# ---- The large sample ----
is_large_sample || exit 0

# A member with settings of its own gets those of the others.
{ cat etcd.yml && printf '%s\n' 'heartbeat-interval: 1' 'election-timeout: 5'; } | sed 's/^name: a/name: b/' >hasty.yml
review 0 etcd.yml hasty.yml --json
is 'changes[0].settings[0].key' cluster.overrides
is 'changes[0].steps[0].edits[1].file' hasty.yml
is 'changes[0].steps[0].edits[1].text' 'election-timeout: 1000'

# Stalls are a reason to change, and so are too few members.
review 0 "$scenarios/etcd-slow-disk.yaml" --json
verdict change
change_has etcd.election-timeout tried 1
review 0 "$scenarios/etcd-two-of-four.yaml" --json
adds_members_up_to 5

# A shutdown that waits for the timeout is no handover, even if a crash costs much more.
review 0 "$root/tests/unit/import/samples/rs-conf-mongosh.txt" --json
answers handover no

# Members that bind only loopback share a machine. A script can start a second set, whose files have the same names.
mkdir red
for member in 0 1 2; do
    printf 'replication: {replSetName: red}\nnet: {bindIp: 127.0.0.1, port: 2710%s}\n' $member >red/r$member.yml
done
printf 'mongod -f ./%s.yml\n' {red,blue}/r{0,1,2} >start.sh
review 0 red/*.yml start.sh
says 'mongodb with 3 servers' 'does not survive the loss of machine m1' 'or cannot form a cluster'
omits 'any one machine'

# A fix names the version that it needs, unless the cluster is known to have it.
patroni_from() { printf 'services:\n' && printf "  %s: {image: '$1', environment: {PATRONI_SCOPE: shop}}\n" a b; }
review 0 - < <(patroni_from example/patroni:2.1.4)
says 'patroni.failsafe_mode=true' 'it needs version 3.0 or later'
review 0 - < <(patroni_from example/patroni:3.2.1)
says 'patroni.failsafe_mode=true'
omits 'or later'
review 0 - < <(patroni_from example/patroni:14.2) # the version of PostgreSQL
says 'it needs version 3.0 or later'
ends_with 0 import - < <(patroni_from example/spilo-15:2.1.9)
matches '^system: patroni *(#.*)?$'
