#!/usr/bin/env bash
# goals_conflict.sh CONCLAVE: what `review`, `tune` and `why` say if no change meets all goals.
source "$(dirname "$0")/../library"
cd "$work"
export COLUMNS=1000

printf '%s\n' 'system: keepalived' 'duration: 3m' 'cluster: {nodes: 2}' >pair.yaml
cat pair.yaml - >conflict.yaml <<'YAML'
faults: [{at: 30s..35s, for: 6s, pause: leader}, {at: 100s..105s, crash: leader}]
expect: [downtime.max < 3s, split_brain == 0, leader_changes <= 1]
YAML
printf '%s\n' 'system: zookeeper' 'duration: 4m' 'cluster: {nodes: 3}' 'faults: [{every: 60s, for: 12s, pause: leader}]' >pauses.yaml

# A review begins with the user's goal, and never calls a failure or a mark "nothing to change".
ends_with 0 review conflict.yaml
says 'conflict.yaml: the settings fail `downtime.max < 3s`; no fix was found. Also, ' '`leader_changes <= 1` fails in'
matches '^Option 1:  advert_int 3\. .*no split brain\. But '
ends_with 1 review pauses.yaml --set zookeeper.syncLimit=10 --require 'downtime.max < 1s' --json
holds "j ->> '\$.verdicts[0].headline' LIKE '% cases do not meet --require%'" && is 'verdicts[0].verdict' cannot_tell
ends_with 0 review pauses.yaml --set zookeeper.syncLimit=10
says 'pauses.yaml: the scenario has a problem with downtime.' 'changes helps'

# All commands name the same nearest value, and no row that changes nothing.
ends_with 0 tune conflict.yaml --json
is ruling no_cure && is 'cures[0].settings[0].value' 3 && omits 'advert_int [45]'
ends_with 0 why conflict.yaml
matches '^Nearest +keepalived.advert_int=3' && omits nopreempt

# An expectation that conflicts with --ride-out is not the system's limit.
ends_with 1 tune conflict.yaml --ride-out 6s
says 'those that meet your options fail the expectation `downtime.max < 3s`' && omits 'none tolerate'
ends_with 0 tune pair.yaml --ride-out 9s
matches 'above the sensible range, which ends at about [0-9.]+ s \('

# The figures of --prefer are those of the scenario, and --vary searches its whole range.
ends_with 0 tune pauses.yaml --prefer downtime.total
matches 'runs of the scenario, downtime.total is 5\.[0-9]+ s instead of 29'
for option in --vary=zookeeper.syncLimit=1..10 --prefer=lost_time; do
    ends_with 0 tune pauses.yaml $option && says 'Choose syncLimit 1:' 'lost_time is'
done
ends_with 0 tune pauses.yaml
says 'Choose syncLimit 10' 'still show 36 s'

# A choice stays within the limits of --vary, and takes the dependent settings along.
printf '%s\n' 'system: etcd' 'duration: 20s' 'cluster: {nodes: 3}' >idle.yaml
ends_with 0 tune idle.yaml --vary etcd.election-timeout=200..400
says 'Choose heartbeat-interval 40, election-timeout 400'
