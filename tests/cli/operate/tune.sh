#!/usr/bin/env bash
# tune.sh CONCLAVE: `conclave tune` obeys its options, and its files and its database
# agree with its answer.
source "$(dirname "$0")/../../library"
export CONCLAVE_SCENARIOS=$root/scenarios
cd "$work"

# tune STATUS ARGUMENT…
tune() { ends_with "$1" tune "${@:2}" --json; }
# asked KEY ROW: prints a figure of the candidate that is `now` or `recommended`.
asked() { query "SELECT value ->> '$1' FROM answer, json_each(j, '\$.candidates') WHERE value ->> '$2'"; }
# chooses PATTERN: the ruling, and a pattern of GLOB for the line that people paste.
chooses() { is ruling choose && holds "j ->> 'change' GLOB '$1'"; }
names_cost() { holds "j ->> '\$.cures[0].cost' <> ''"; }
# A small search is enough here.
few=(quickstart --set cluster.nodes=3 --vary raft.election_timeout=70ms..300ms)

# The user may ask for speed. Then the answer names the risk.
tune 0 "${few[@]}" --prefer downtime.p99 --jobs 1 -o tuned.yaml
cp out one.json
tune 0 "${few[@]}" --prefer downtime.p99 --jobs 3 -o tuned.svg
cmp out one.json || fail "the jobs change the result"
is ruling choose
is 'cures[0].settings[0].key' raft.election_timeout
names_cost
holds "$(asked leaders_deposed recommended) = 0"
holds "$(asked outage_p99 recommended) < 0.9 * $(asked outage_p99 now)"
grep -q "^scenario: Quick start" tuned.yaml || fail "tuned.yaml: lost the scenario"
grep -q "cluster.nodes: 3" tuned.yaml || fail "tuned.yaml: lost a change of --set"
grep -q "recommended: election_timeout" tuned.svg || fail "tuned.svg: no recommended settings"

echo $'duration: 1m\ncluster: {nodes: 2}\nsystem: keepalived\nkeepalived: {track_script: true}' >pair.yaml
tune 0 pair.yaml --budget 2h --failures 120/year
holds "$(asked recommended now) AND round($(asked quiet_seconds now)) = 7200"
holds "$(asked leader_changes_per_year now) = 120"

# The false failovers of lost messages have a rate, although no run of a minute shows them.
tune 0 pair.yaml --set network.loss=1%
holds "j ->> '\$.candidates[0].false_failovers_per_day.high' > 0"

# A length of --ride-out gets no margin. The files have failures although the scenario has none.
tune 0 pair.yaml --ride-out 9s -o tuned.yaml
chooses '*advert*'
holds "$(asked rides_out recommended) BETWEEN 9 AND 12"
answer=$(json answer)
ends_with 0 tune pair.yaml --ride-out 9s --db runs.db # only the text counts the stored runs
holds "$(sqlite3 runs.db 'SELECT count(*) FROM run') = $(sed -n 's/ runs with the settings of the table .*//p' out err)"
"$conclave" sweep tuned.yaml --seeds 1..2 --db tuned.db >out 2>err || fail "tuned.yaml does not run"
holds "$(sqlite3 tuned.db 'SELECT count(*) FROM fault') = 8"
"$conclave" replay runs.db 21 >out || fail "cannot replay a stored run"
"$conclave" why runs.db --run 1 >out || fail "cannot explain a stored run"
# The stored runs alone speak for other settings, but the answer stays until they change.
ends_with 0 compare runs.db
says "$answer"
"$conclave" report runs.db -o runs.html >out
inside runs.html says "$answer"
"$conclave" run pair.yaml --db runs.db --quiet
ends_with 0 compare runs.db
! (says "$answer") 2>/dev/null || fail "repeats advice after the runs have changed"

refuses "does not say which of its settings" tune quickstart --set algorithm=manual_failover
refuses "one of these settings: raft.election_timeout, raft.heartbeat_interval" tune quickstart --vary raft.pre_vote=1ms..2ms
refuses "to compare a list, use \`conclave sweep\`" tune quickstart --vary raft.election_timeout=1s,2s,3s
refuses "starts after its end" tune quickstart --vary raft.election_timeout=2s..1s
refuses "one of these settings: etcd.heartbeat-interval, etcd.election-timeout" tune quickstart --set system=etcd \
    --vary raft.election_timeout=1s..2s
refuses "no other settings can be tried" tune quickstart --budget 1h --vary raft.election_timeout=1ns..2ns
refuses "unknown metric" tune quickstart --prefer speed
refuses "for example 12/year" tune quickstart --failures 12
refuses "--ride-out must be above 0" tune quickstart --ride-out 0s
refuses "--ride-out: " tune quickstart --ride-out soon
refuses "at least 1h" tune quickstart --budget 1s
refuses "use .yaml for a scenario" tune "${few[@]}" -o tuned.txt
[ ! -e tuned.txt ] || fail "leaves a file behind"

# --require and --vary can exclude the present settings.
tune 0 pair.yaml --set keepalived.advert_int=4 --require 'downtime.max < 8s'
chooses 'advert_int [12]'
names_cost
is 'requirements[0].verdict' passed
holds "j ->> 'while_members_differ' <> ''"
tune 0 pair.yaml --set keepalived.advert_int=4 --vary keepalived.advert_int=1..2
chooses 'advert_int [12]'
names_cost
# Another problem, which --vary cannot reach, does not change the status.
tune 0 pair.yaml --set keepalived.track_script=false --set keepalived.advert_int=4 --vary keepalived.advert_int=1..2
is found 1
holds "j ->> 'change' GLOB 'advert_int [12]' AND j -> '\$.cures[0].remains' LIKE '%stays_down%'"
tune 1 pair.yaml --require 'downtime.max < 1us'
is found 0
is 'requirements[0].verdict' failed
# Settings that meet --ride-out stay, unless they are far too long.
tune 0 pair.yaml --set keepalived.advert_int=2 --ride-out 1s
is ruling keep
tune 0 pair.yaml --set keepalived.advert_int=10 --ride-out 1s
chooses 'advert_int 1'
# An expectation stays, and the answer says what it costs.
tune 1 pair.yaml --ride-out 9s --set 'expect=[downtime.max < 5s]'
is found 0
holds "j ->> 'notes' LIKE '%downtime.max < 5s%'"
holds "EXISTS (SELECT 1 FROM json_each(j, '\$.candidates') WHERE value ->> 'rides_out' >= 9)"

# An anchor in the replaced variants still reaches a later key.
printf '%s\n' 'algorithm: raft' 'duration: 5s' 'variants: [{name: a, set: {cluster: &c {nodes: 3}}}]' 'cluster: *c' >anchor.yaml
ends_with 0,1 tune anchor.yaml --budget 1h --vary raft.election_timeout=150ms..200ms -o tuned.yaml
inside tuned.yaml says 'cluster: {nodes: 3}'

# The default of a long timeout is better than a factor that also shortens a setting which is right.
echo '{system: kafka, kafka: {controller.quorum.fetch.timeout.ms: 60000}, cluster: {nodes: 3}, network: {latency: 1ms}, duration: 4m,
    faults: [{at: 100s, for: 100s, pause: leader}], expect: [downtime.max < 10s]}' >kafka.yaml
tune 0 kafka.yaml
holds "j -> 'set' LIKE '%controller.quorum.fetch.timeout.ms%' AND j -> 'set' NOT LIKE '%election.timeout%'"

# One change can fix a warning and meet --ride-out.
echo '{system: etcd, cluster: {nodes: 3}, network: {latency: 75ms}, duration: 20s}' >far.yaml
tune 0 far.yaml --ride-out 750ms
holds "$(asked rides_out now) < 0.75 AND $(asked rides_out recommended) >= 0.75 AND '$(asked ignored_advice recommended)' = ''"
