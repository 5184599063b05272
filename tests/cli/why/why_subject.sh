#!/usr/bin/env bash
# why_subject.sh CONCLAVE: `why` explains the problem that it names, and not another event of the run.
source "$(dirname "$0")/../../library"
cd "$work"
scenario() { printf '%s\n' "cluster: {nodes: $1}" "duration: $2" "${@:3}" >s.yaml; }
why() { ends_with 0 why s.yaml --no-advice --json "$@"; }
# attributes MEASURE KIND
attributes() { holds "(SELECT value ->> 'kind' = '$2' FROM json_each(j, '\$.attributions') WHERE value ->> 'of' = '$1')"; }
sum_of() { echo "(SELECT sum(value ->> 'duration_ns') FROM json_each(j, '\$.$1'))"; }
# adds_up_to METRIC: the accounts of the outage and of the others have the total of `run`.
adds_up_to() {
    local total
    why
    total=$(query "SELECT $(sum_of outage_parts) + $(sum_of other_outages.outage_parts) FROM answer")
    why --for "$1 > $((total - 1000))ns and $1 < $((total + 1000))ns"
}

# ---- Random loss causes a false failover after a necessary failover ----
scenario 5 30s 'algorithm: raft' 'seed: 516' 'phases: fixed' 'raft: {election_timeout: 150ms..300ms, heartbeat_interval: 50ms}' \
    'network: {latency: 8ms..12ms, loss: 1%}' 'faults: [{at: 10s, for: 10s, isolate: leader}]'
why
is election 3
is cause loss
is fault ''
attributes bad_false_failovers chance
why --for 'spurious_elections > 0'
is election 3
attributes condition chance
why --election 2
is cause partition

# ---- Takeovers make the leader flap, although the crashes between them cause the downtime ----
scenario 5 60s 'algorithm: bully' 'faults: [{every: 4s, for: 2s, crash: n5}]'
why
is problem leader_changes
is trigger takeover
ends_with 0 why s.yaml --no-advice
matches '^Cause +n5 crashes'

# ---- One fault causes the downtime, and another one the false failover ----
scenario 5 2m 'system: etcd 3.4' 'faults: [{at: 20s, for: 10s, crash: leader}, {at: 60s, for: 4s, isolate: follower}]'
why
is problem leader_changes
is fault 2
attributes false_failovers one
why --for 'false_failovers > 0'
is fault 2
why --for 'startup_time > 1ms'
is outage.number 0

# ---- A write outage consists of the failover and of later stalls ----
scenario 3 3m 'system: mongodb' 'network: {latency: 2ms}' 'workload: {interval: 100ms}' 'faults: [{at: 60s..70s, crash: leader}]'
adds_up_to write_outage.total
is outage.kind writes
is 'other_outages.outage_parts[0].setting' heartbeatIntervalMillis
why --for 'write_outage.max > 5s'
is other_outages ''

# ---- Outages that are too many to examine still count ----
scenario 3 100s 'algorithm: raft' 'faults: [{every: 2s, for: 1s, crash: leader}]'
adds_up_to downtime.total
holds "j ->> '\$.other_outages.count' > 32"

# ---- The same entry causes elections long before its storm ----
scenario 3 3h 'system: mongodb' 'seed: 2' 'network: {latency: 2ms}' 'faults: [{every: 1m, for: 2s..15s, isolate: random}]'
why
is problem storms
holds "j ->> '\$.backwards[0].at_ns' BETWEEN j ->> '\$.storms[0].begin_ns' AND j ->> '\$.storms[0].end_ns'"

# ---- The explanation does not wait for the search for a fix ----
first_output why s.yaml
matches '^Cause'
omits '^(Fix|No fix|Keep|Unsure)'

# ---- A split brain that needs two faults names both, and no third one ----
ends_with 0 why lease-fast-clock --no-advice
matches '^Cause .*dropped.*drift'
ends_with 0 why lease-fast-clock --no-advice --set 'faults=[{at: 30s, clock_drift: leader, to: -400000ppm},
    {at: 60s, for: 40s, block: {from: leader, to: s1}}, {at: 10s, for: 1s, duplicate: 5%}]'
matches '^Cause .*dropped.*drift' && omits '^Cause .*arrive twice'
# Earlier faults that are over have only changed the seed's luck.
ends_with 0 why four-locks --seed 1 --set faults.3.for=1s --no-advice # a long pause is split brain, too
matches '^Cause +n3 is isolated'
ends_with 0 shrink four-locks --seed 1 --set faults.3.for=1s --for 'split_brain > 0s'
matches '^Cause in the original run: n3 is isolated'
ends_with 0 why lease-fast-clock --no-advice --json
holds "j ->> '\$.story.fault' = 2 AND j ->> '\$.story.second_fault' = 1"
holds "EXISTS (SELECT * FROM json_each(j, '\$.story.steps') WHERE value ->> 'at_ns' = 30e9)" # the drift begins

# ---- `How` tells the step that mattered ---------------------------------------------------------------
printf '%s\n' 'algorithm: raft' 'raft: {check_quorum: true}' 'cluster: {nodes: 3}' 'duration: 10s' \
    'workload: {interval: 50ms, guard: auto}' 'faults: [{at: 5s, for: 1s, disk_stall: [n1, n3]}]' \
    'expect: [elections == 0]' >stalls.yaml
ends_with 0 why stalls.yaml --no-advice
says 'stepped down because too few nodes answered it'
ends_with 0 why stalls.yaml --no-advice --set 'expect=[downtime.max < 10ms]'
says 'stepped down because too few nodes answered it'
ends_with 0 why stalls.yaml --no-advice --set 'faults=[{at: 5s, for: 1s, isolate: leader}]'
omits 'stepped down' # the followers time out in any case
ends_with 0 why stalls.yaml --no-advice --set 'faults=[{every: 1s, for: 600ms, isolate: leader}]'
matches '^How .* elections were won'
omits failed:
# A leader that answers too late is in no partition.
for fault in 'busy: it, delay: 6s' 'latency: 6s, from: all, to: it' 'isolate: it'; do
    printf '%s\n' 'algorithm: raft' 'raft: {election_timeout: 2500ms..5s, pre_vote: true, check_quorum: true}' 'cluster: {nodes: 3}' \
        'duration: 1m' "faults: [{when: any leads, while_leading: true, $fault}]" >late.yaml
    ends_with 0 why late.yaml --no-advice
    kind=${fault%%:*}
    says "all with the trigger \`${kind/isolate/partition}\`"
done

# A step-down also matters in the middle of an outage, whose parts are in the order of time.
scenario 5 30s 'system: consul' 'consul: {raft_multiplier: 1}' 'expect: [downtime.max < 1s]' \
    'faults: [{at: 20s, for: 700ms, hold: {from: all, to: leader}}]'
ends_with 0 why s.yaml --no-advice
says 'stepped down because it could not contact a quorum'
how=$("$conclave" why s.yaml --no-advice | tr '\n' ' ')
[[ $how == *'waited for 500 ms'*'waited for 1 s'* ]] || fail "the waits are out of order: $how"
# Kafka's leader learns of the higher epoch from a queue, and not in the delivery of the message.
scenario 3 40s 'system: kafka 3.9' 'faults: [{at: 20s, for: 10s, isolate: follower}]'
ends_with 0 why s.yaml --no-advice
says 'when it returned'

# ---- The example is an election that the failed goal counts, and a false failover ----
scenario 3 3m 'system: etcd' 'workload: {interval: 500ms}' 'expect: [leader_changes == 0]' \
    'faults: [{every: 30s, at: 20s, for: 1500ms..2500ms, disk_stall: leader}]'
ends_with 0 why s.yaml --no-advice
says 'For example: Election'
scenario '3, priorities: {n1: 10, n2: 1, n3: 1}' 3m 'system: mongodb' 'expect: [leader_changes <= 2]' \
    'faults: [{every: 50s, at: 40s, for: 15s, kill: n1}]'
why
is trigger takeover
ends_with 0 why s.yaml --no-advice
says 'n1 has a higher priority'

# ---- An excused violation is named, and is explained if a goal counts it ----
scenario 3 10s 'algorithm: raft' 'network: {latency: 10ms..60ms}' \
    'faults: [{every: 3s, at: 2s, for: 1s, pause: leader}, {when: any votes, chance: 50%, wipe: it}]'
ends_with 0 why s.yaml --no-advice
says '(durable storage), which excuses'
why --violation 1
is violation.number 1
ends_with 0 why s.yaml --no-advice --set 'expect=[safety_violations == 0]'
says 'Violation 1 of' '(durable storage), which excuses'
matches '^Cause .*disk'
