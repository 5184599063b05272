#!/usr/bin/env bash
# survive.sh CONCLAVE: `conclave survive` gives the answers that follow from each system's rules.
source "$(dirname "$0")/../../library"
cd "$work"

# survive STATUS KEYS ARGUMENT…: the keys complete the scenario.
survive() {
    echo "{duration: 1m, network: {latency: 1ms..2ms}, $2}" >a.yaml
    ends_with "$1" survive a.yaml "${@:3}"
}
value() { # failure, target, key
    query "SELECT value ->> '$3' FROM answer, json_each(j, '\$.failures')
        WHERE value ->> 'failure' = '$1' AND value ->> 'target' = '$2'"
}
outcome() { [ "$(value "$1" "$2" outcome)" = "$3" ] || fail "$1 of $2 is not $3"; }
count() { query "SELECT count(*) FROM answer, json_each(j, '\$.failures') WHERE $1"; } # condition
# repeats FAILURE TARGET KEY CONDITION: the case's command runs without a warning about its faults. In the condition,
# `h` is a harm of that run, and `f` is the case.
repeats() {
    local command
    command=$(value "$1" "$2" "$3")
    eval "\"\$conclave\" ${command#conclave} --json" >run.json 2>run.err || [ $? = 1 ]
    ! grep -q '^--set.*warning' run.err || fail "$command: $(cat run.err)"
    [ "$(sqlite3 :memory: "SELECT count(*) > 0 FROM (SELECT value AS h FROM json_each(readfile('run.json'), '\$.harms')),
        (SELECT value AS f FROM json_each(readfile('out'), '\$.failures'))
        WHERE f ->> 'failure' = '$1' AND f ->> 'target' = '$2' AND $4")" = 1 ] || fail "$command does not show: $4"
}
same_outage="h ->> 'harm' = 'outage' AND abs((h ->> 'longest') - (f ->> 'outage_max')) < 1e-6"
same_loss="h ->> 'harm' = 'lost_writes' AND abs((h ->> 'longest') - (f ->> 'lost_writes_max')) < 1e-6"
same_harm="h ->> 'harm' = f ->> 'harm'"

# Every member can lead, so the loss of each costs a failover. The scenario's own trouble does not count.
survive 0 'system: etcd, cluster: {nodes: 3, regions: {eu: [n1, n2], us: [n3]}}, settle: 5s, chaos: {faults: 9},
    faults: [{at: 1s, crash: all}], hiccups: [{pause: all, every: 5s, for: 3s}]' --json
for node in n1 n2 n3; do outcome kill $node fails_over; done
outcome crash eu down
[[ $(value crash eu '$.cures[0].settings[0].value') == *third_site* ]] || fail "the lost region has no fix"
outcome replace n1 unaffected
[[ $(value replace n1 reason) == *'the new member becomes a voter'* ]] || fail "the reason is wrong"
outcome one_way 'us to eu' fails_over
outcome maintenance 'n1 during maintenance of n2' down
[ "$(value crash eu reason)" = 'quorum lost (1 of 3 members available)' ] || fail "the reason is wrong"

# The command of a case shows the same outage.
repeats crash us command "$same_outage"

# No loss of a machine takes longer than the bound.
holds "(SELECT max(value ->> 'outage_max') FROM json_each(j, '\$.failures') WHERE value ->> 'failure' = 'crash')
    BETWEEN 1.5 AND j ->> '\$.crash.p99' AND j ->> '\$.crash.p50' BETWEEN 1 AND 1.5"

# Kubernetes starts a killed replica again, but not a lost machine.
survive 0 'system: kubernetes, cluster: {nodes: 1}' --json
outcome kill n1 fails_over
outcome crash n1 down

# Two backups with equal priorities take over together, but only for a round trip.
survive 0 'system: keepalived, cluster: {nodes: 3}' --json
outcome crash n1 fails_over
outcome kill n1 two_leaders

# keepalived notices a dead service only with a script.
survive 0 'system: keepalived, cluster: {nodes: 2, priorities: {n1: 150}}' --json
outcome unhealthy n1 down
survive 0 'system: keepalived, keepalived: {track_script: true}, cluster: {nodes: 2, priorities: {n1: 150}}' --json
outcome unhealthy n1 fails_over
repeats unhealthy n1 command "$same_outage"

# Without a quorum, a cut gives two leaders. Only --require turns this into a failure.
bully='algorithm: bully, cluster: {nodes: 3}'
survive 0 "$bully" --json --require 'downtime.max < 5s'
outcome cut n3 two_leaders
repeats cut n3 command "$same_harm"
survive 1 "$bully" --require 'effective_split_brain_time < 100ms' --json
[ "$(count "NOT value ->> 'passed'")" = 3 ] || fail "not 3 cases fail"

# Two members cannot remove a dead one, and a spare is no member.
survive 0 'system: etcd, cluster: {nodes: 2, spares: 1}' --json
outcome replace n1 down
outcome crash n3 ''

# Variants stand side by side, and their names stay text.
survive 0 "$bully, variants: [{name: '<b>|'}, {name: one, set: {cluster.nodes: 1}}]" --format markdown -o a.svg
grep -q '^| machine lost | .* ms | down |$' out || fail "the variants are not side by side"
! grep -q '[^\]<b>' out a.svg || fail "a name became markup"
grep -q '>down<' a.svg || fail "the picture lacks an outcome"
inside a.svg omits 'Nodes per region'

survive 2 "$bully" -o a.txt
survive 2 "$bully" --require 'downtime.mx < 1s'
says downtime.max

# A primary that cannot write counts as down.
arbiter='system: mongodb, mongodb: {arbiters: 1}, cluster: {nodes: 3}'
survive 0 "$arbiter, workload: {acknowledged_by: majority}" --json --jobs 1
outcome crash n2 down
outcome crash n3 unaffected
holds "j ->> '\$.crash' IS NULL AND j ->> '\$.harms[0].harm' = 'stays_down'"
repeats crash n1 command "$same_harm"
"$conclave" survive a.yaml --json --jobs 5 2>err | cmp - out
survive 0 "$arbiter" --json
outcome crash n2 fails_over
holds "j ->> '\$.assumptions[0].key' = 'workload.acknowledged_by' AND j ->> '\$.assumptions[0].value' = 'leader'"

# Lost writes are a time, and an asynchronous system accepts them.
survive 0 'system: patroni, patroni: {store: replicated}, cluster: {nodes: 2, machines: {a: [n1, s1], b: [n2, s2]}}' --json
[ "$(value cut a lost_writes)$(value cut b lost_writes)$(value cut s3 lost_writes)" = 110 ] || fail "a cut loses no writes"
holds "j ->> '\$.harms[1].harm' = 'lost_writes' AND j ->> '\$.harms[1].by_design'"
repeats cut a lost_writes_command "$same_loss"
repeats cut a command "$same_outage"
repeats crash b command "$same_outage"

# The count in a reason is true.
survive 0 'system: redis_sentinel, redis_sentinel: {quorum: 3, down-after-milliseconds: 1000},
    cluster: {nodes: 2, machines: {a: [n1, s1], b: [n2, s2]}}' --json
[ "$(value crash a reason)" = 'quorum of 3 not reached (2 of 3 sentinels available)' ] || fail "the reason is wrong"

# A machine takes its sentinel along. The two masters of the way to n2 are not blamed on a later failure.
survive 0 'system: redis_sentinel, redis_sentinel: {sentinels: 2, down-after-milliseconds: 1000},
    cluster: {nodes: 2, machines: {a: [n1, s1], b: [n2, s2]}}' --json
outcome kill n2 fails_over
outcome kill s2 unaffected
outcome crash b down

# ZooKeeper prefers high ids, but n1 leads if only it has the newest data.
survive 0 'system: zookeeper, cluster: {nodes: 3}' --json
outcome crash n1 fails_over

# Each server of the store can lead it. Its short outage is not folded into the long one of a member.
survive 0 'system: curator, curator: {store: replicated}, cluster: {nodes: 2}'
grep -qE 'process killed +s1, s2 or s3 +([0-9]+ ms|[0-9](\.[0-9])? s) ' out || fail "the servers of the store have no line of their own"

# The answer names what the scenario does not say.
survive 0 'system: patroni, cluster: {nodes: 2}' --json
is 'assumptions[0].key' patroni.store
holds "j ->> '\$.assumptions[0].remedy' LIKE '%patroni.store=replicated%'"
outcome store store down
[ "$(value store store '$.cures[0].settings[0].key')" != '' ] || fail "the lost store has no fix"
survive 0 'system: patroni, patroni: {failsafe_mode: true}, cluster: {nodes: 2}' --json
outcome store store unaffected

# A cluster that never works gets no verdict on failures.
survive 0 'algorithm: raft, cluster: {nodes: 3}' --set network.latency=1s --json
is 'variants[0].complete' 0

# The known error of a model follows the figures to which it applies.
survive 0 'cluster: {nodes: 3}, system: kafka' --json
holds "j ->> '\$.variants[0].crash_error' LIKE '%whether the vote splits%'"
survive 0 'cluster: {nodes: 3}, system: kafka'
grep -A1 'p50 ' out | grep -q 'p50 is uncertain' || fail "the answer does not state the error for KRaft"

# ---- The large sample ----
is_large_sample || exit 0

# Short stalls on a lossy network are not "down", and chance does not set one member apart from its like.
survive 0 'system: consul, cluster: {nodes: 3}' --set 'network={latency: "lognormal(5ms, 1)", loss: 5%}' \
    --set workload.interval=1s --json
for node in n1 n2 n3; do outcome cut $node fails_over; done
holds "(SELECT count(DISTINCT value ->> 'outcome') FROM json_each(j, '\$.failures') WHERE value ->> 'failure' = 'replace') = 1"

# A leader that outlasts every disk stall cannot write meanwhile.
holds "j ->> '\$.rides_out[1].seconds' IS NULL AND j ->> '\$.rides_out[1].stuck'"

# With an even number of ZooKeeper servers, the newest data is a write that no majority has acknowledged.
survive 0 'system: zookeeper, cluster: {nodes: 4}' --json
outcome crash n1 fails_over

# A quorum of all sentinels has no reserve for the maintenance of one.
survive 0 'system: redis_sentinel, redis_sentinel: {quorum: 3, down-after-milliseconds: 5000}, cluster: {nodes: 3}' --json
outcome maintenance 'n1 during maintenance of s1' down

# In a large cluster, a follower does not stand for a member that could lead. Only the replacement costs nothing.
survive 0 'algorithm: raft, cluster: {nodes: 7}' --json
[ "$(count "value ->> 'outcome' = 'unaffected'")" = 1 ] || fail "the loss of a member looks harmless"

# A partition between two equal sites stops the cluster in every trial, whoever leads.
survive 0 'system: zookeeper, cluster: {nodes: 4, regions: {a: [n1, n2], b: [n3, n4]}}' --json
matches '"finding": .*partition between a and b.* 4 of 4'
