#!/usr/bin/env bash
# run_ends.sh CONCLAVE: the end of a run neither hides a failure nor causes one, in any command.
source "$(dirname "$0")/../../library"
cases=$root/tests/cli/verdicts/run_ends
cd "$work"

write() { printf '%s\n' "${@:2}" >"$1"; }
raft=('algorithm: raft' 'cluster: {nodes: 3}')
all_end_with() { # STATUS FILE OPTION…
    rm -f s.db
    ends_with "$1" sweep "${@:2}" --quiet --db s.db
    ends_with "$1" compare s.db
    ends_with "$1" run "${@:2}" --json
}
untested="j ->> '\$.scenarios[0].untested"

for file in "$cases"/pass/*.yaml; do all_end_with 0 "$file"; done
for file in "$cases"/fail/*.yaml; do all_end_with 1 "$file"; done
for file in "$cases"/note/*.yaml; do
    all_end_with 0 "$file"
    holds "$untested.late_fault' + $untested.ended_by_settle' > 0"
done
ends_with 0 run "$cases/note/late-disk-stall.yaml" --quiet && says 'faults.0'
ends_with 0 sweep "$cases/note/late-disk-stall.yaml" --quiet && says 'faults.0'

# ---- The tail decides an expectation, and changes no metric ----
over=$cases/last-outage-over-limit.yaml
all_end_with 1 "$over" --seeds 355..374 && is 'scenarios[0].failed_goals[0].seed' 365
ends_with 1 run "$over" --seed 365 --json && is 'expectations[0].outcome' failed
holds "j ->> '\$.expectations[0].value' > 5 AND j ->> '\$.metrics.\"downtime.max\"' < 5"
in_full 0 why "$over" --seed 365 && says 'downtime.max < 5s fails: it is 6.2 s' 'Outage 3'
ends_with 0 why "$over" --seed 365 --set 'expect=[downtime.max < 7s]' --json && is failed_goal ''
ends_with 0 shrink "$over" --seed 365 -o small.yaml
ends_with 1 run small.yaml --json

# ---- A one-time fault extends the run, and all commands see the same run ----
ends_with 1 run "$cases/fail/pause-ends-too-late.yaml" --seed 1 --db extended.db && says 'Extended beyond'
ends_with 1 run "$cases/fail/pause-ends-too-late.yaml" --runs 2 && says '2 runs extended'
ends_with 0 replay extended.db 1
ends_with 0 why extended.db 1 && says 'split brain'
[ "$(sqlite3 extended.db 'SELECT duration_ns - extension_ns FROM run, conclave_summary')" = 120000000000 ] \
    || fail 'the extension is not stored'

# ---- After a recurring fault, a test that ended too early names a duration that shows the failure ----
early=early.yaml
sed 's/for: 1m/every: 1h, &/' "$cases/fail/pause-ends-too-late.yaml" >"$early"
ends_with 1 run "$early" --quiet && says 'stale_writes == 0'
ends_with 1 run "$early" --json
ends_with 1 run "$early" --set "duration=$(query "SELECT 1 + CAST($untested.needed_seconds' AS INT) FROM answer")s"

# ---- An outage at the end excuses no earlier miss, and fails no run ----
write miss.yaml "${raft[@]}" 'duration: 3s' 'expect: [split_brain == 0]' \
    'faults: [{at: 0s..1s, wait_for_leader: false, for: 500ms, crash: leader}, {at: 2990ms, every: 1m, crash: leader}]'
all_end_with 1 miss.yaml --runs 40 && is 'scenarios[0].untested.open' 40
holds "j ->> '\$.scenarios[0].failed_runs' = $untested.missed'"

# ---- Runs without a tail keep the rule of their version ----
write open.yaml "${raft[@]}" 'duration: 4s' 'faults: [{every: 900ms..1200ms, for: 500ms, crash: leader}]' 'expect: [downtime.max < 2s]'
ends_with 0 sweep open.yaml --runs 100 --db new.db --quiet
cp new.db old.db
sqlite3 old.db 'UPDATE expectation SET passed = NULL WHERE run_id IN (SELECT run_id FROM conclave_summary WHERE tail_cuts_goals NOT NULL);
    UPDATE conclave_summary SET tail_cuts_goals = NULL'
ends_with 0 compare old.db
ends_with 0 compare old.db --against new.db --json && omits runs_failing
sqlite3 old.db 'UPDATE conclave_summary SET last_outage_whole_ns = 60e9 WHERE last_outage_whole_ns NOT NULL'
ends_with 1 compare old.db

# ---- A database of schema 10 gets the new tables ----
cp "$root/tests/data/databases/0.12.0/sweep.db" ten.db
ends_with 1 run "$early" --seed 1 --db ten.db --quiet
ends_with 1 run "$cases/fail/drawn-fault-never-happens.yaml" --seed 1 --db ten.db --quiet
[ "$(sqlite3 ten.db 'PRAGMA user_version; SELECT count(tail_broken) FROM conclave_summary; SELECT count(*) FROM conclave_alternative')" = $'15\n1\n1' ] \
    || fail 'the converted database lacks its new rows'
