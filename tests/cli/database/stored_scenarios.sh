#!/usr/bin/env bash
# stored_scenarios.sh CONCLAVE: a database is enough to judge and repeat its runs.
source "$(dirname "$0")/../../library"
cd "$work"

write() { printf '%s\n' "${@:2}" >"$1"; }
gives() { [ "$(sqlite3 "$1" "$2")" = "$3" ] || fail "$2 gives $(sqlite3 "$1" "$2"), not $3"; }
# The result and the value of the output's first objective.
objective() {
    query "SELECT value ->> '\$[0].verdict', round(value ->> '\$[0].estimate', 6) FROM answer, json_tree(j)
        WHERE key = 'objectives' AND type = 'array' LIMIT 1"
}
has_objective() { [[ $(objective) == "$1"* ]] || fail "the objective is $(objective), not $1"; }
# Removes what runs before schema 10 lack.
make_old() {
    sqlite3 "$1" 'UPDATE conclave_summary SET settle_ns = NULL, drawn_faults = NULL; UPDATE expectation SET sometimes = NULL;
        UPDATE run SET drawn = NULL; DROP TABLE IF EXISTS recording_text'
}
# As if a program had made the runs, and were absent now.
lose_algorithm() { sqlite3 "$1" "UPDATE run SET algorithm = 'gone', scenario_text = replace(scenario_text, 'raft', 'gone')"; }
raft=('algorithm: raft' 'cluster: {nodes: 3}' 'duration: 6s')
crash='faults: [{at: 2s, for: 2s, crash: leader}]'

# ---- Input files travel with the runs, also through merge and --replace ----
mkdir far
write far/times.txt 1ms 2ms
write far/rate.yaml "${raft[@]}" "$crash" 'settle: 4s' 'network: {latency: empirical(times.txt)}' 'objectives: [elections < 500/h]'
cp "$root/scenarios/systems/etcd.yaml" far/etcd.yaml
write far/own.yaml 'system: ./etcd.yaml' 'cluster: {nodes: 3}' 'duration: 6s'
ends_with 0 run far/own.yaml --db own.db
ends_with 1 run far/rate.yaml --runs 20 --json
has_objective failed
expected=$(objective)
for i in 0 1; do
    ends_with 1 sweep far/rate.yaml --runs 20 --db replaced.db --replace
    ends_with 0 sweep far/rate.yaml --runs 20 --db $i.db --shard $i/2
done
rm -r far
ends_with 0 merge merged.db 0.db 1.db
omits warning
for file in replaced.db merged.db; do
    ends_with 1 compare $file --json
    has_objective "$expected"
    ends_with 0 replay $file "$(sqlite3 $file 'SELECT max(id) FROM run')"
done
ends_with 0 replay own.db 1
ends_with 0 run merged.db 1 --seed 99 --set 'objectives=[]' --db again.db
ends_with 0 replay again.db 1

# ---- A verdict needs the stored facts or the scenario, and is undecided without both ----
lose_algorithm replaced.db
make_old merged.db
for file in replaced.db merged.db; do
    ends_with 1 compare $file --json
    has_objective "$expected"
done
ends_with 1 replay merged.db 1
says 'beside the database'
make_old replaced.db
ends_with 1 compare replaced.db --json
has_objective not_tested

# ---- With `draw`, --set counts, and each run has its own `settle` ----
write draw.yaml "${raft[@]}" "$crash" 'draw: {settle: [0s, 30s], network.loss: [0%, 1%]}'
options=(--runs 20 --json --set network.loss=0% --set 'objectives=[elections < 500/h]')
ends_with 1 run draw.yaml "${options[@]}"
has_objective "$expected"
ends_with 1 sweep draw.yaml "${options[@]}"
has_objective "$expected"
gives draw.db 'SELECT drawn, count(*) FROM run GROUP BY drawn' '["settle"]|20'

# ---- A `sometimes` of one variant excuses no other ----
write binding.yaml "${raft[@]}" "$crash" 'draw: {faults.0.crash: [leader, follower]}' 'expect: [elections == 0]' \
    'variants: [{name: plain}, {name: lenient, set: {expect: [sometimes: elections == 0]}}]'
ends_with 1 sweep binding.yaml --runs 10
cp binding.db deleted.db
for change in true make_old lose_algorithm; do
    $change binding.db
    ends_with 1 compare binding.db
    ends_with 0 compare binding.db --variant lenient
done
gives deleted.db 'DELETE FROM run; SELECT run_id FROM conclave_summary' ''

# ---- Stored settings read back ----
write settings.yaml "${raft[@]}" "$crash" 'variants:' \
    '- name: list' '  set:' '    faults:' '    - {at: 2s, crash: leader}' '    settle: 5s' \
    '- {name: quoted, set: {about: "Case A: slow", network.latency: "uniform(1ms, 2ms)"}}' \
    '- {name: long, set: {faults.0.for: 3s}}'
ends_with 0 sweep settings.yaml --runs 1
ends_with 0 run settings.yaml --variant long --set 'faults=[{at: 3s, for: 1s, pause: leader}]' --set faults.0.for=10ms --db settings.db
for run in 1 2 3 4; do ends_with 0 replay settings.db $run; done
gives settings.db "SELECT text FROM parameter_value WHERE key = 'network.latency'" 'uniform(1ms, 2ms)'

# ---- What 0.11.0 has stored and ignored stays ignored, but only in its runs ----
write plain.yaml "${raft[@]}" "$crash"
ends_with 0 sweep plain.yaml --runs 4 --set algorithm=raft
sqlite3 plain.db "UPDATE run SET scenario_text = scenario_text || 'netwrok: {loss: 50%}' WHERE id = 1;
    UPDATE run SET parameters = json_patch(parameters, CASE id WHEN 2 THEN json_object('netwrok.loss', '50%')
        WHEN 3 THEN json_object('draw', '{network.loss: [50%]}') ELSE json_object('draw.settle', '[1s]') END) WHERE id > 1"
for run in 1 2 3 4; do ends_with 0 replay plain.db $run; done
ends_with 0 run plain.db 1 --set network.loss=1%
ends_with 2 run plain.db 1 --set clustre.nodes=5
ends_with 2 run plain.db 3 --set 'draw={network.loss: [50%]}'

# ---- The same runs get the same recommendation ----
long=('algorithm: raft' 'cluster: {nodes: 3}' 'duration: 20s' 'faults: [{at: 8s, for: 8s, crash: leader}]')
write slow.yaml "${long[@]}" 'raft: {election_timeout: 1s..2s}'
write order.yaml "${long[@]}" 'variants:' '- {name: today, set: {raft.election_timeout: 1s..2s}}' \
    '- {name: short, set: {raft.election_timeout: 200ms..400ms}}'
ends_with 0 sweep order.yaml --runs 30
ends_with 0 sweep order.yaml --runs 30 --variant today --replace
ends_with 0 sweep slow.yaml --runs 30 --set raft.pre_vote=true --vary raft.election_timeout=200ms..400ms,1s..2s
for file in order.db slow.db; do
    ends_with 0 compare $file
    matches '^No choice: .*(a shorter timeout|nothing disturbed)'
    omits Choose
done

# ---- The reference lists the columns of each view ----
ends_with 0 describe database --json
for view in $(sqlite3 order.db "SELECT name FROM sqlite_schema WHERE type = 'view'"); do
    gives order.db "SELECT name FROM pragma_table_info('$view')" "$(query "SELECT c.value ->> 'name'
        FROM answer, json_tree(j) AS t, json_each(t.value, '\$.columns') AS c WHERE t.type = 'object' AND t.value ->> 'name' = '$view'")"
done

# ---- The times of conclave_election agree with the metrics ----
for time in detection election failover; do
    gives order.db "SELECT count(*) FROM metric AS m WHERE name = '${time}_time.mean'
        AND abs(value * 1000 - (SELECT avg(${time}_ms) FROM conclave_election WHERE run_id = m.run_id)) < 0.001" 60
done
gives order.db 'SELECT DISTINCT fault FROM conclave_election WHERE number = 2' crash
