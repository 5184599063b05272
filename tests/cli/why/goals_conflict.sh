#!/usr/bin/env bash
# goals_conflict.sh CONCLAVE: what `review`, `tune` and `why` say if no change meets all goals.
source "$(dirname "$0")/../../library"
cd "$work"
export COLUMNS=1000

printf '%s\n' 'system: keepalived' 'duration: 3m' 'cluster: {nodes: 2}' >pair.yaml
cat pair.yaml - >conflict.yaml <<'YAML'
faults: [{at: 30s..35s, for: 6s, pause: leader}, {at: 100s..105s, crash: leader}]
expect: [downtime.max < 3s, split_brain == 0, leader_changes <= 1]
YAML
printf '%s\n' 'system: zookeeper' 'duration: 4m' 'cluster: {nodes: 3}' 'faults: [{every: 60s, for: 12s, pause: leader}]' >pauses.yaml

# cure_of KEY: the value that the first cure gives this key.
cure_of() { query "SELECT value ->> 'value' FROM answer, json_each(j, '\$.cures[0].settings') WHERE value ->> 'key' = '$1'"; }
# mean_of METRIC [OPTION…]: of pauses.yaml with new seeds.
mean_of() {
    ends_with 0 run pauses.yaml --seeds 5001..5010 --db "$((++databases)).db" "${@:2}"
    mean=$(sqlite3 "$databases.db" "SELECT avg(value) FROM metric WHERE name = '$1'")
}
# lowers METRIC: with new seeds, the choice of the last `tune` saves at least a third of it.
lowers() {
    local options before
    is ruling choose
    mapfile -t options < <(query "SELECT '--set=' || value FROM answer, json_each(j, '\$.set')")
    mean_of "$1" && before=$mean
    mean_of "$1" "${options[@]}"
    holds "$mean < $before * 2 / 3"
}
databases=0

# A review begins with the user's goals, and never calls a failure or a mark "nothing to change".
ends_with 1 review conflict.yaml
head -n 1 out >first
inside first matches '^FAIL .*downtime.max < 3s' 'leader_changes <= 1' 'split_brain == 0'
matches '^No fix '
ends_with 1 review pauses.yaml --set zookeeper.syncLimit=10 --require 'downtime.max < 1s' --json
holds "j ->> '\$.verdicts[0].headline' LIKE '%downtime.max < 1s%'" && is 'verdicts[0].verdict' change # a shorter tick meets it
ends_with 1 review pauses.yaml --set zookeeper.syncLimit=10 --require 'downtime.max < 200ms' --json
holds "j ->> '\$.verdicts[0].headline' LIKE '%downtime.max < 200ms%'" && is 'verdicts[0].verdict' no_cure
# Only a goal allows a shorter timeout, and the answer says so.
ends_with 0 tune pauses.yaml --set zookeeper.syncLimit=10 --json
is ruling no_cure && holds "j ->> 'notes' LIKE '%shorter timeouts%'"
ends_with 1 review pauses.yaml --set zookeeper.syncLimit=10 --set 'expect=[downtime.max < 8s]' --json
is 'verdicts[0].verdict' change

# No command offers a timeout that outlasts the pause, or a change that does nothing for the goals.
ends_with 1 tune conflict.yaml --json
is ruling no_cure && is set '[]'
holds "j ->> 'cures' NOT LIKE '%advert_int%' AND j ->> 'cures' NOT LIKE '%nopreempt%'"
ends_with 0 why conflict.yaml --json
is changes_tried.outcome judged && is changes '[]'

# An expectation that conflicts with --ride-out is not the system's limit. No timeout meets it by delaying the start beyond the faults.
ends_with 1 tune conflict.yaml --ride-out 6s --json
is found 0 && is 'goals[0].met' 0
is ruling no_cure && holds "j ->> 'answer' LIKE 'FAIL:%downtime.max < 3s%'"
ends_with 0 tune pair.yaml --ride-out 9s --json
holds "(SELECT value ->> 'rides_out' FROM json_each(j, '\$.candidates') WHERE value ->> 'recommended') >= 9"

# The figures of --prefer are those of the scenario, and --vary searches its whole range. Each pause is a false failover, so only
# an objective allows a shorter timeout.
allowed=(--set 'objectives=[false_failovers < 3000/day]')
ends_with 0 tune pauses.yaml --prefer downtime.total --json && is set '["zookeeper.syncLimit=7"]'
ends_with 0 tune pauses.yaml "${allowed[@]}" --prefer downtime.total --json && lowers downtime.total
ends_with 0 tune pauses.yaml "${allowed[@]}" --prefer lost_time --json && lowers lost_time
ends_with 0 tune pauses.yaml "${allowed[@]}" --vary zookeeper.syncLimit=1..10 --json
is 'cures[0].settings[0].key' zookeeper.syncLimit && lowers lost_time
ends_with 0 tune pauses.yaml --json && is set '["zookeeper.syncLimit=7"]' # without them, the rate decides

# A choice stays within the limits of --vary, and takes the dependent settings along.
printf '%s\n' 'system: etcd' 'duration: 20s' 'cluster: {nodes: 3}' >idle.yaml
ends_with 0 tune idle.yaml --vary etcd.election-timeout=200..400 --json
timeout=$(cure_of etcd.election-timeout) heartbeat=$(cure_of etcd.heartbeat-interval)
holds "$timeout BETWEEN 200 AND 400 AND 5 * $heartbeat <= $timeout"
