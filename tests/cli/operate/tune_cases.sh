#!/usr/bin/env bash
# tune_cases.sh CONCLAVE: `tune` avoids the traps of tests/cli/operate/cases. The first line of each file has the right answer.
# shellcheck source=tests/cli/operate/helpers/tune_advice
source "$(dirname "$0")/helpers/tune_advice"

tunes() { cp "$root/tests/cli/operate/cases/$1.yaml" a.yaml && again "${@:2}"; }
# keys_of PATH: prints the sorted keys of the lists of settings below this path.
keys_of() {
    query "SELECT group_concat(atom) FROM (SELECT DISTINCT atom FROM answer, json_tree(j, '\$.$1')
        WHERE key = 'key' AND path LIKE '%settings[%' ORDER BY atom)"
}
# all_agree KEYS: `why` and `review` choose the same keys as `tune`.
all_agree() {
    [ "$(keys_of 'cures[0]')" = "$1" ] || fail "tune does not choose $1"
    ends_with 0,1 why a.yaml --json
    [ "$(keys_of 'cures[0]')" = "$1" ] || fail "why does not choose $1"
    ends_with 0,1 review a.yaml --json
    [ "$(keys_of 'changes[0]')" = "$1" ] || fail "review does not choose $1"
}

# A timeout that outlasts the faults fixes no safety problem.
tunes lease-pause
rules choose workload.guard=fencing
passes_anew --set 'faults=[{every: 3m, for: 80s, pause: leader}]'
all_agree workload.guard
# With fencing, a longer lease may meet another goal.
again --for 'leader_changes > 0'
holds "j ->> 'found' AND j -> 'set' LIKE '%guard=fencing%' AND j -> 'set' LIKE '%lease_duration%'"
tunes sentinel-lost
is ruling no_cure
is 'goals[0].met' 0
holds "j -> 'cures' NOT LIKE '%down-after-milliseconds%'"

# The fix is the shortest timeout whose rate passes. It holds with new seeds, and the heartbeat stays.
tunes raft-gc
holds "j ->> 'ruling' IN ('choose', 'trade') AND json_array_length(j, '\$.cures[0].settings') = 1"
is 'cures[0].settings[0].key' raft.election_timeout
is 'cures[0].settings[0].value' 1s..2s
passes_anew --set 'expect=[elections == 0]'

is_large_sample || exit 0

tunes bully-one-second
rules keep

# Two causes need two changes.
tunes etcd-two-causes --for 'leader_changes > 0'
rules choose '*etcd.pre-vote=true*'
holds "$(chosen etcd.election-timeout) BETWEEN 2000 AND 3000"
passes_anew --set 'expect=[leader_changes == 0]'

# Counts help where a longer interval would only dilute the problem.
tunes keepalived-loss
holds "$(chosen keepalived.down_timer_adverts) > 3 AND $(chosen keepalived.advert_int) IS NULL"
tunes one-failed-check
rules choose 'keepalived.vrrp_script.fall=[345]'
passes_anew
all_agree keepalived.vrrp_script.fall

# A release alone would allow split brain.
tunes lease-deploy
rules choose '*lease.release_on_cancel=true*'
holds "$(chosen lease.request_timeout) IS NOT NULL"
passes_anew

# A second replica fails over when the lease has expired, also if the holder is the one that is lost.
tune "system: kubernetes" --set cluster.nodes=1
finds "j ->> 'set' LIKE '%cluster.nodes=2%' AND best ->> 'crash_outage_p50' BETWEEN 15 AND 20"

# Two quorums that need not overlap are unsafe, whether or not a fault shows it.
tune "algorithm: raft, raft: {quorum: 2}" --set cluster.nodes=4 --set duration=10s
rules choose raft.quorum=majority

# The file of -o works without the base of its scenario.
echo '{algorithm: raft, cluster: {nodes: 3}, raft: {election_timeout: 400ms..800ms}}' >base.yaml
printf '%s\n' 'extends: base.yaml' 'duration: 5s' >a.yaml
again -o tuned.yaml
rm base.yaml
ends_with 0 check tuned.yaml
says 400..800

# A partition that cuts the store off is an outage of the store, and no necessary failover.
tune "system: patroni, faults: [{at: 60s, for: 70s, partition: [[store], [n1, n2, n3]]}]"
rules choose patroni.failsafe_mode=true
# Faults that delay the first leader are an outage, too.
tune "system: etcd, faults: [{at: 0s, for: 20s, crash: [n1, n2]}]" --set duration=30s
rules choose cluster.nodes=5

# A timeout that brings more storms and as many false failovers is no trade, although it has fewer takeovers.
tune "system: consul, consul: {raft_multiplier: 1}, faults: [{at: 1m..2m, for: 2m, crash: leader}],
    hiccups: [{pause: all, every: exponential(30m), for: 'lognormal(8s, 0.8)'}]" --set duration=10m --vary consul.raft_multiplier=1..2
is ruling no_cure
# But longer outages are the price of any trade.
tune "system: etcd, faults: [{every: exponential(20s), for: 'lognormal(2s, 1)', pause: leader}, {at: 1m, for: 1m, crash: leader}]"
is ruling trade

# A repair is enough if the rate then passes, even if over a third of it remains.
echo "{system: patroni, patroni: {synchronous_mode: true}, cluster: {nodes: 3}, duration: 2m, hiccups: [
    {pause: all, every: exponential(2h), for: 'lognormal(2s, 1)'}, {pause: store, every: exponential(6h), for: 'lognormal(2s, 0.8)'}]}" >a.yaml
ends_with 0 tune a.yaml
says 'eliminate the pauses of s1' && omits 'that alone'

# If 5000 is too short, the present 2000 is no open question, although the budget has ended. Nor does the table have empty rows.
echo "{system: redis_sentinel, redis_sentinel: {down-after-milliseconds: 2000, failover-timeout: 60000, quorum: 2}, cluster: {nodes: 3},
    duration: 5m, network: {latency: 0.3ms..1ms}, hiccups: [{pause: all, every: exponential(15m), for: 'lognormal(300ms, 0.9)'}],
    faults: [{at: 1m..2m, for: 2m, crash: leader}]}" >a.yaml
ends_with 0 tune a.yaml
says 'with only down-after-milliseconds 5000' 'only for false failovers:' && omits 'may be enough' 'downtime per run *$'

# The present heartbeat follows from `failure_timeout`, and is not as long.
echo "{algorithm: raft, raft: {pre_vote: true, check_quorum: true}, failure_timeout: 2s, duration: 2m, cluster: {nodes: 3},
    network: {loss: 1%}, hiccups: [{pause: all, every: exponential(1h), for: 'lognormal(500ms, 0.7)'}]}" >a.yaml
ends_with 0 tune a.yaml
matches '^ *heartbeat_interval +unchanged +400ms' '^ *failure_timeout +2s '
