#!/usr/bin/env bash
# run_distributions.sh CONCLAVE: the summary of many runs has the failover times that SQL finds, and --db tells of an edited scenario.
source "$(dirname "$0")/../../library"
needs sqlite3
unset COLUMNS
cd "$work"

echo '{duration: 3s, cluster: {nodes: 3}, algorithm: raft, faults: [{at: 1s, crash: n1}]}' >s.yaml
ends_with 0 run s.yaml --runs 30 --db s.db --metric availability
failovers="FROM run JOIN metric ON run_id = id AND name = 'failover_time.max' AND value > 0"
count=$(sqlite3 s.db "SELECT count(*) $failovers")
median=$(sqlite3 s.db "SELECT printf('%.0f', 1000 * value) $failovers ORDER BY value LIMIT 1 OFFSET ($count - 1) / 2")
worst=$(sqlite3 s.db "SELECT printf('%.0f ms +%d', 1000 * max(value), seed) $failovers")
[ "$count" -lt 30 ] || fail "every run has a failover"
matches "failover_time +$median ms +$worst$" '^ +availability +mean .* min '
omits scenario_text messages_per_second
ends_with 0 run s.yaml --runs 30 --json && is 'scenarios[0].distributions[0].samples' "$count"

ends_with 0 run s.yaml --set runs=3 --all
matches '^ +messages_per_second +mean '
refuses '`availability`' run s.yaml --runs 2 --metric availabilty
ends_with 0 run s.yaml --metric availability && matches '^  availability +[0-9.]+ %$'
refuses '--metric' run s.yaml s.yaml --metric availability

ends_with 0 run s.yaml --seed 31 --db s.db
omits scenario_text
echo '# edited' >>s.yaml
for seeds in --seed --runs; do
    ends_with 0 run s.yaml "$seeds" 2 --db s.db
    inside err says '31 runs' scenario_text
done
[ "$(sqlite3 s.db 'SELECT count(*) FROM run')" = 34 ] || fail "the runs were not added"
