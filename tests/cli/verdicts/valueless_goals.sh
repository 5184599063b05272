#!/usr/bin/env bash
# valueless_goals.sh CONCLAVE: quotients, and goals that lack a value, pass only if the run has earned it.
source "$(dirname "$0")/../../library"
cd "$work"

# scenario FILE LINE…: three Raft nodes, and these lines.
scenario() { printf '%s\n' 'duration: 10s' 'cluster: {nodes: 3}' 'algorithm: raft' "${@:2}" >"$1"; }
scenario calm.yaml

scenario s.yaml 'expect: [sometimes: downtime.max > 5s]'
ends_with 1 sweep s.yaml --runs 3 --db never.db
sqlite3 never.db 'UPDATE expectation SET passed = 1' # as 0.11.0 stored it
ends_with 1 compare never.db
says FAIL
# reports DATABASE VERDICT: the report's section of expectations has this verdict.
reports() {
    ends_with "$([ "$2" = PASS ] && echo 0 || echo 1)" report "$1" -o report.html
    inside report.html says "<strong>$2</strong>"
}
reports never.db FAIL
ends_with 1 sweep calm.yaml --set 'expect=[failover_time.max > 1ms]' --runs 3 --db skipped.db
reports skipped.db SKIP
ends_with 0 sweep s.yaml --set 'expect=[sometimes: downtime.max < 5s]' --runs 3 --db calm.db

# One text with and without `sometimes`: the stored runs get the verdict of the sweep.
scenario both.yaml 'faults: [{at: 2s, crash: leader}]' 'draw: {faults.0.crash: [leader, follower]}' \
    'expect: [sometimes: failover_time.max > 1ms, failover_time.max > 1ms]'
for _ in new resumed; do
    ends_with 0 sweep both.yaml --runs 10 --resume
    ends_with 1 sweep both.yaml --runs 3 --resume --set faults.0.crash=follower --db unshown.db
done
ends_with 0 compare both.db
reports both.db PASS
[ "$(sqlite3 both.db 'SELECT sum(sometimes), count(*) FROM expectation')" = '10|20' ] || fail "a row has lost its \`sometimes'"

expecting() { ends_with "$1" run "$2" --set "expect=[$3]"; }
scenario isolated.yaml 'faults: [{at: 2s, isolate: follower}]'
expecting 1 isolated.yaml 'term_growth / elections < 2'
expecting 0 isolated.yaml 'elections == 0 or term_growth / elections < 2'
expecting 0 calm.yaml 'term_growth / elections < 2'
expecting 0 calm.yaml '(elections + 3) / 5 <= 0.6'

scenario crash.yaml 'faults: [{at: 2s, crash: leader}]'
expecting 1 crash.yaml 'elections / 10s < 5/h'
expecting 0 crash.yaml 'elections / 10s == 360/h and elections / 10s == 0.1'
expecting 0 crash.yaml 'messages / 10s < 100 * leader_changes and 2 * (elections / 10s) < elections'
expecting 2 crash.yaml 'messages_per_second < leader_changes'
expecting 2 crash.yaml 'elections / 10s < elections_per_hour'
