#!/usr/bin/env bash
# pass_means_tested.sh CONCLAVE: a pass means that it was tested, in the exit status and in JUnit.
source "$(dirname "$0")/../../library"
cd "$work"
sweep() { ends_with "$1" sweep "$2.yaml" --db "$3.db" --seeds 1..20 --jobs 1 --junit "$3.xml" "${@:4}"; } # STATUS SCENARIO NAME ARGUMENT…
compare() { ends_with "$1" compare "$2.db" --against "$3.db" "${@:4}"; } # STATUS NEW OLD ARGUMENT…
cases() { [ "$(grep -c '<failure' "$1.xml") $(grep -c '<skipped' "$1.xml")" = "$2 $3" ] || fail "not $2 failures and $3 skipped" "$1.xml"; }

cat >gate.yaml <<'YAML'
duration: 5s
cluster: {nodes: 3}
algorithm: raft
faults: [{at: 1s, wait_for_leader: false, for: 2s, crash: leader}]
expect: [downtime.max < 2s]
YAML
late=(--set raft.election_timeout=1100ms..2s)
sweep 0 gate good; cases good 0 0

# A crash that had no target leaves its expectation undecided, and the answer says so.
sweep 1 gate missed "${late[@]}"; cases missed 2 0
matches '^FAIL .* undecided in 20 of 20 runs' '^WARN  The crash at 1 s had no target in 20 of 20 runs'
ends_with 1 compare missed.db; matches '^The crash at 1 s had no target'; omits 'has 0 s'
ends_with 1 compare missed.db --json; inside err says 'had no target'
ends_with 1 run gate.yaml "${late[@]}" --junit run.xml; matches '^FAIL .* undecided'; cases run 2 0
compare 1 missed good --metric downtime.max; matches 'WORSE +runs_with_missed_fault' 'downtime.max, .* none '; omits '^  better'
# The repair of such a scenario is no regression, although the runs cannot compare all metrics.
compare 0 good missed; says 'the old runs had no failover to measure'; omits WORSE
# An experiment passes, also after --resume. But --against is a goal, even if the old runs missed, too.
sweep 0 gate lax "${late[@]}" --set 'expect=[]'; cases lax 0 1
sweep 0 gate lax "${late[@]}" --set 'expect=[]' --resume --quiet; cases lax 0 1
compare 1 lax lax; matches '^Not everything was tested'
sweep 0 gate both --set 'expect=[]' --vary raft.election_timeout=150ms..300ms,1100ms..2s
says 'The crash at 1 s had no target in 20 of 40 runs'; omits 'Choose raft.election_timeout=1100'
matches ' had no$' ' effect$' '^  1100ms..2s .* 20/20$'

# A run that a limit ends passes nothing.
sweep 1 gate short --max-events 50; omits PASS; cases short 2 0; says '--max-events 50'
ends_with 1 run gate.yaml --max-events 50 --junit run.xml; cases run 2 0

# No outage is a measurement. No failover is none.
sweep 0 gate calm --set 'faults=[]'
vacuous=(--set 'faults=[]' --set 'expect=[failover_time.max < 1s, downtime.max > 1h]')
sweep 1 gate empty "${vacuous[@]}"; matches 'SKIP +failover'; cases empty 2 0
sweep 1 gate empty "${vacuous[@]}" --resume; cases empty 2 0
ends_with 1 run gate.yaml "${vacuous[@]}" --junit run.xml; cases run 2 0
ends_with 1 run gate.yaml "${vacuous[@]}" --json; says '"passed": false'
in_full 1 run gate.yaml gate.yaml "${vacuous[@]}"; says 'nothing to measure'
sweep 1 gate empty "${vacuous[@]}" --resume --json; says '"passed": false'

# `sometimes` names the variants that never showed it.
some=(--set 'expect=[{sometimes: elections > 0}]' --vary 'faults.0.for=1ms,2s' --set 'faults.0={at: 1s, for: 1s, pause: leader}')
sweep 0 gate some "${some[@]}"; matches '^  1ms +not shown '; cases some 0 0

# A milder trial is not better, and the answer names the difference.
compare 1 calm good; says "differ in \`faults\`"; omits '^  better'
sweep 0 gate free --set leader_change_cost=0s
compare 0 free good; says "\`leader_change_cost\` (0 s, before 1 s)"; omits '^  better'

# An expectation that fails now is worse, although no figure changed. So is a rare harm.
sweep 1 gate tight --set 'expect=[downtime.max < 1ms]'
compare 1 tight good; matches 'WORSE +runs_failing downtime.max < 1ms'
compare 1 tight tight; omits WORSE # it is no regression, but still fails
cp good.db rare.db
sqlite3 rare.db "INSERT INTO harm (run_id, kind, count, time_ns) SELECT id, 'two_writers', 1, 1000 * id * id * id FROM run WHERE id <= 10"
compare 1 rare good --metric elections --tolerance 1000%; matches 'WORSE +runs_with_two_writers'

# A rise of a rare harm is green only if the runs rule out a large one.
harm() { # NAME CONDITION
    cp many.db "$1.db"
    sqlite3 "$1.db" "INSERT INTO harm (run_id, kind, count, time_ns) SELECT id, 'two_writers', 1, 1000 FROM run WHERE $2"
}
ends_with 0 sweep gate.yaml --db many.db --seeds 1..40 --jobs 1
harm two 'id <= 2'; harm four 'id BETWEEN 3 AND 6'; harm seven 'id <= 7'
compare 1 four two; matches 'cannot tell +runs_with_two_writers'
compare 1 seven two; matches 'cannot tell +runs_with_two_writers'
compare 1 two many; says 'new, with seeds 1, 2'

# One false failover in 20 runs shows no regression, and rules none out.
cp good.db noise.db
sqlite3 noise.db "UPDATE metric SET value = 1 WHERE run_id = 1 AND name = 'false_failovers'"
compare 1 noise good

# An open outage is a bound, and never the better tail.
sweep 0 gate down --set 'expect=[]' --set 'faults=[{at: 1s, for: 1s, crash: leader}, {at: 3s, crash: all}]'
ends_with 0 compare down.db --all --metric downtime.p99 --metric failover_time.max --metric stale_writes
[ "$(grep -c ' 20  *20  *≥ 2 s' out)" = 2 ] || fail "the open outages are no bounds"; omits ' 0 \.\. 0\)' '\(0 \.\. 0\)'
compare 1 down good; matches 'WORSE +runs_with_open_outage'
