#!/usr/bin/env bash
# database.sh CONCLAVE: the user's own SQL, and what conversions and merges do with the user's additions.
source "$(dirname "$0")/../../library"
released=$root/tests/data/databases
export CONCLAVE_SCENARIOS=$root/scenarios
cd "$work"
sql() { sqlite3 -bail x.db 'PRAGMA trusted_schema = OFF' "$1"; }
gives() { [ "$(sql "$1")" = "$2" ] || fail "$1: does not give $2"; }
from() { # RELEASE SQL [FILE]
    cat "$released/$1/${3:-runs.db}" >x.db
    sqlite3 -bail x.db "$2"
}
store() { "$conclave" run quickstart --db x.db >out 2>err; }
convert() {
    store || fail "no conversion"
    gives 'PRAGMA user_version; PRAGMA integrity_check; PRAGMA foreign_key_check' $'15\nok'
}
details=(origin election leadership fault traffic outage violation expectation metric)

# The tables are ordinary ones, however the file was made.
is_ordinary() {
    gives "SELECT count(*) > 0 FROM metric WHERE name = 'availability' AND value > '0.5'" 1
    gives "SELECT count(*) > 0 FROM leadership WHERE term = '2'" 1
    for table in run election leadership fault traffic outage expectation metric; do
        gives "SELECT min(rowid) FROM $table" 1
    done
    sql "UPDATE run SET variant = 'renamed'; CREATE INDEX i ON metric (name); DELETE FROM metric WHERE run_id = 1"
    sql 'INSERT INTO election SELECT * FROM election' 2>err && fail "an election is there twice"
    sql 'ALTER TABLE run ADD COLUMN name; ALTER TABLE metric ADD COLUMN seed'
    store || fail "the user's columns keep a run out"
    "$conclave" compare x.db >out 2>err || fail "the user's columns confuse compare"
    grep -q renamed out || fail "compare does not see the user's change"
    sql 'DELETE FROM run WHERE id < (SELECT max(id) FROM run)'
    for table in "${details[@]}"; do
        gives "SELECT count(*) FROM $table WHERE run_id NOT IN (SELECT id FROM run)" 0
    done
    gives 'SELECT count(DISTINCT run_id) FROM election' 1
}
store
store
is_ordinary
for release in 0.1.0 0.2.0; do
    from $release '' sweep.db
    convert
    is_ordinary
done

# Columns and rows keep the order of 0.2.0, in a conversion and in a merge.
everything() {
    sqlite3 -header "$1" "SELECT $(sqlite3 "$released/0.2.0/sweep.db" "SELECT group_concat(name) FROM pragma_table_info('run')")
        FROM run WHERE id <= 12"
    sqlite3 "$1" "SELECT name FROM pragma_table_info('run') LIMIT 15"
    for table in "${details[@]}"; do
        [ "$table" != metric ] || continue # some have other names now; see stored_data.sh
        sqlite3 -header "$1" "SELECT * FROM $table WHERE run_id <= 12 ORDER BY run_id" |
            cut -d '|' -f "1-$(sqlite3 "$released/0.2.0/sweep.db" "SELECT count(*) FROM pragma_table_info('$table')")"
    done
}
from 0.2.0 '' sweep.db
everything x.db >before
"$conclave" merge merged.db x.db >out 2>err
convert
everything x.db | cmp - before
everything merged.db | cmp - before
gives 'SELECT variants * seeds FROM sweep' 12

# A conversion gives the views the definition of a new file. They keep their rows and columns, and the user's triggers.
"$conclave" run quickstart --db fresh.db >out
definitions="SELECT sql FROM sqlite_schema WHERE type = 'view' ORDER BY name"
from 0.13.0 "UPDATE run SET parameters = json_object('a', '5%', 'b', '-1.5s', 'c', '150..300ms', 'd', '1ms .. 2 s', 'e', '1.2.3',
        'f', 'say \"x\" \\ y', 'g', '', 'h', '3.', 'i', '12µs', 'j', '[1, 2]') WHERE id = 1;
    CREATE TRIGGER keep INSTEAD OF DELETE ON Parameter_Value BEGIN SELECT 1; END;
    CREATE TRIGGER keep_origin INSTEAD OF DELETE ON origin BEGIN SELECT 1; END" sweep.db
last=$(sql 'SELECT max(id) FROM run')
views() {
    for view in origin parameter_value conclave_election "(SELECT * FROM conclave_metric WHERE name GLOB '*.*')"; do
        sqlite3 -bail -header -quote x.db "SELECT * FROM $view WHERE run_id <= $last" | sort
    done
}
views >before
convert
views | cmp - before
gives "SELECT count(*) FROM conclave_metric WHERE run_id <= $last AND name IN ('leader_overlaps', 'leader_overlap_time')" $((2 * last))
sqlite3 x.db "$definitions" | cmp - <(sqlite3 fresh.db "$definitions")
sql 'DELETE FROM origin'
gives "SELECT count(*) FROM sqlite_schema WHERE name IN ('keep', 'keep_origin')" 2
# DuckDB cannot parse these forms, and one such view keeps it from listing any table.
if sqlite3 fresh.db "$definitions" | grep -E 'NOT GLOB|CROSS JOIN \w+ ON|[^S] NOT NULL'; then fail "a view is not for DuckDB"; fi

# A conversion keeps what the user added. Triggers fire only for the new run.
mine="CREATE TABLE seen (what PRIMARY KEY, run REFERENCES run (id) ON DELETE CASCADE); INSERT INTO seen VALUES ('mine', 1);
    CREATE INDEX seen_run ON seen (run); CREATE VIEW won AS SELECT run_id FROM election WHERE outcome = 'won';
    CREATE TRIGGER forget INSTEAD OF DELETE ON won BEGIN DELETE FROM seen; END;
    CREATE VIEW broken_before AS SELECT * FROM nowhere;"
columns="ALTER TABLE run ADD COLUMN \"my, note\" TEXT COLLATE NOCASE DEFAULT 'new'; UPDATE run SET \"my, note\" = 'keep';
    ALTER TABLE election ADD COLUMN took AS (decided_ns - started_ns);
    ALTER TABLE election ADD COLUMN mark CHECK (mark <> 1); UPDATE election SET mark = x'00ff';
    CREATE INDEX noted ON RUN (\"my, note\"); DELETE FROM fault WHERE rowid = 1;
    CREATE TRIGGER see AFTER INSERT ON Metric BEGIN INSERT OR IGNORE INTO seen SELECT id, id FROM run WHERE id = NEW.run_id; END;"
own="SELECT sql FROM sqlite_schema WHERE name IN ('seen', 'seen_run', 'won', 'forget', 'broken_before', 'noted', 'see') ORDER BY name;
    SELECT count(*) FROM won WHERE run_id < 9; SELECT * FROM seen WHERE run < 9"
keeps() {
    local before
    from "$@"
    before=$(sql "$own")
    convert
    gives "$own" "$before"
}
keeps 0.2.0 "$mine"
keeps 0.1.0 "$mine $columns"
gives "SELECT sum(\"my, note\" = 'KEEP'), sum(\"my, note\" = 'new') FROM run" '9|1'
gives 'SELECT hex(mark), took = decided_ns - started_ns FROM election WHERE rowid = 1' '00FF|1'
gives 'SELECT min(rowid) FROM fault; SELECT max(run) FROM seen' $'2\n10'
sql 'UPDATE election SET mark = 1' 2>err && fail "a constraint is lost"

# A new column yields to the user's column of its name, and to a view that it would change. Old runs do not tell.
for release in 0.1.0 0.3.0 0.5.0; do
    from $release "ALTER TABLE fault ADD COLUMN Hit; UPDATE fault SET hit = 'mine';
        CREATE VIEW after_faults AS SELECT number FROM election JOIN fault USING (run_id);
        CREATE VIEW judged AS SELECT * FROM expectation NATURAL JOIN (SELECT 7 AS measured)"
    last=$(sql 'SELECT max(id) FROM run')
    own="SELECT kind, hit FROM fault WHERE run_id <= $last; SELECT count(*) FROM judged WHERE run_id <= $last"
    before=$(sql "$own")
    convert
    says '`fault.hit` is called `conclave_hit`' conclave_number conclave_measured
    gives "$own" "$before"
    gives "SELECT DISTINCT run_id > $last, hit, conclave_hit, conclave_entry IS NULL FROM fault ORDER BY 1" $'0|mine||1\n1||1|0'
    gives 'SELECT count(*) > 0 FROM after_faults' 1
    store || fail "the second run does not find the columns"
    gives "SELECT count(*) FROM fault WHERE conclave_hit" 6
done

# A view returns the same rows after a conversion, with the same names of columns.
while IFS= read -r view; do
    for release in 0.2.0 0.5.0; do
        from $release "CREATE VIEW v AS $view"
        own=$(sqlite3 x.db "SELECT 'SELECT ' || group_concat('\"' || name || '\"') || ' FROM v' FROM pragma_table_info('v')")
        before=$(sqlite3 x.db "$own")
        [ -n "$before" ] || fail "$view: has no rows"
        last=$(sql 'SELECT max(id) FROM run')
        convert
        gives "DELETE FROM run WHERE id > $last; $own" "$before"
    done
done <<'END'
SELECT count(*) FROM outage o WHERE EXISTS (SELECT 1 FROM election e WHERE e.run_id = o.run_id AND cause = 'crash')
SELECT count(*) FROM outage NATURAL JOIN election
SELECT trigger AS cause, count(*) FROM election GROUP BY cause
SELECT kind || ' ' || target AS entry, count(*) FROM fault GROUP BY entry
SELECT * FROM election JOIN outage USING (run_id, number)
SELECT cause FROM (SELECT * FROM election JOIN outage USING (run_id, number))
SELECT DISTINCT "hit" AS text FROM fault
SELECT count(*) FROM metric WHERE name LIKE '%elections' OR name = 'availability'
SELECT seed % 2 AS drawn, count(*) FROM run GROUP BY drawn
END

# A view costs no usual name if it reads the new columns only through `*`, or has their names only for other tables.
from 0.5.0 "CREATE VIEW v AS SELECT * FROM leadership; CREATE VIEW w AS SELECT * FROM run, json_each(parameters);
    CREATE TRIGGER t AFTER INSERT ON traffic BEGIN SELECT 'election', 1 AS hit; END"
convert
grep -hv run.scenario_text out err >others # the old runs have an earlier text of the scenario
inside others omits note:

# Two tables never get the same fallback name.
from 0.5.0 'ALTER TABLE election ADD COLUMN fault; ALTER TABLE outage ADD COLUMN fault' sweep.db
convert
says '`election.fault` is called `conclave_fault`' '`outage.fault` is called `conclave_outage_fault`'
store || fail "the second run does not find the columns"
gives 'SELECT count(fault), count(conclave_outage_fault) FROM outage' '0|6'
sql 'DELETE FROM run WHERE id <= 12'
ends_with 1 merge both.db x.db
[ "$(sqlite3 both.db 'SELECT count(fault) FROM outage')" = 6 ] || fail "merge has not found the column"

from 0.5.0 'ALTER TABLE metric ADD COLUMN at_least; UPDATE metric SET at_least = 7' sweep.db
convert
sql 'DELETE FROM run WHERE id < (SELECT max(id) FROM run); UPDATE metric SET at_least = 7'
ends_with 1 merge usual.db x.db
inside err says 'its column "metric.at_least"' '12 of 12 runs of the sweep are missing'
inside err omits conclave_at_least
[ "$(sqlite3 usual.db 'SELECT DISTINCT at_least FROM metric')" = 0 ] || fail "merge has taken the user's column for ours"

# Data that moves to another table goes to Conclave's column, fires no trigger, and outlives a deleted summary.
from 0.14.0 "ALTER TABLE run ADD COLUMN drawn DEFAULT 'mine'; DELETE FROM conclave_summary WHERE run_id = 1; CREATE TABLE edits (id);
    CREATE TRIGGER edited AFTER UPDATE ON run BEGIN INSERT INTO edits VALUES (NEW.id); END" sweep.db
convert
gives 'SELECT DISTINCT drawn, conclave_drawn FROM run; SELECT count(*) FROM edits' $'mine|[]\n0'
gives 'SELECT outages IS NULL, timeout_ns > 0 FROM conclave_summary WHERE run_id = 1' '1|1'

# A new run does not inherit what a deleted run of 0.1.0 left behind.
from 0.1.0 "UPDATE traffic SET message = 'left'; DELETE FROM run WHERE id = 9"
convert
gives "SELECT count(*) FROM traffic WHERE run_id = 9 AND message = 'left'" 0

# An obstacle is named, nothing changes, and the file still opens.
obstacle() { # RELEASE OBSTACLE SQL
    local status=0
    from "$1" "$3" sweep.db
    cp x.db before.db
    store || status=$?
    [ $status = 2 ] || fail "$3: status $status"
    tr -d '`"' <err >unquoted
    inside unquoted says "$2"
    cmp x.db before.db
    "$conclave" compare x.db >out 2>err || fail "$3: the file does not open"
}
obstacle 0.1.0 'view outage' 'CREATE VIEW outage AS SELECT run_id, decided_ns - vacant_ns AS d FROM election'
obstacle 0.1.0 'view mine' 'CREATE VIEW mine AS SELECT algorithm AS system, count(*) FROM run GROUP BY system'
obstacle 0.1.0 'table Origin' 'CREATE TABLE Origin (x)'
obstacle 0.1.0 'table sweep' 'CREATE TABLE sweep (x)'
obstacle 0.1.0 'column name: system' 'ALTER TABLE run ADD COLUMN system'
obstacle 0.1.0 'table fault' 'CREATE TABLE f AS SELECT 1 AS x, * FROM fault; DROP TABLE fault; ALTER TABLE f RENAME TO fault'
obstacle 0.1.0 'table election: a run has two rows' 'INSERT INTO election SELECT * FROM election LIMIT 1'
obstacle 0.1.0 'view slow' "CREATE VIEW slow AS SELECT * FROM metric WHERE name = 'downtime.max'"
obstacle 0.1.0 'trigger save' 'CREATE TABLE saved AS SELECT * FROM run;
    CREATE TRIGGER save BEFORE DELETE ON run BEGIN INSERT INTO saved SELECT * FROM run WHERE id = OLD.id; END'
obstacle 0.5.0 'column outage.conclave_open' 'ALTER TABLE outage ADD COLUMN conclave_open'
obstacle 0.14.0 'view moves' "CREATE VIEW moves AS SELECT * FROM metric WHERE name = 'leader_moves'"
obstacle 0.14.0 'metric split_brain_events' "CREATE VIEW v AS SELECT 'x', value FROM metric WHERE name GLOB 'split_brain_*'"
obstacle 0.14.0 'metric needless_elections' "CREATE VIEW v AS SELECT value FROM metric WHERE name LIKE 'needless%'"
obstacle 0.14.0 'view excuses' 'CREATE VIEW excuses AS SELECT excused FROM conclave_invariants'
obstacle 0.14.0 'column conclave_tail.note' 'ALTER TABLE conclave_tail ADD COLUMN note'
obstacle 0.14.0 'index keys' 'CREATE INDEX keys ON conclave_drawn (key)'
obstacle 0.14.0 'trigger guard' 'CREATE TRIGGER guard BEFORE DELETE ON conclave_run_end BEGIN SELECT 1; END'
obstacle 0.14.0 'table notes' 'CREATE TABLE notes (run REFERENCES conclave_scenario (run_id))'
obstacle 0.2.0 'column run_row.note' 'ALTER TABLE run_row ADD COLUMN note'
obstacle 0.2.0 'column metric_row.note' 'ALTER TABLE metric_row ADD COLUMN note'
obstacle 0.2.0 'index seeds' 'CREATE INDEX seeds ON run_row (seed)'
obstacle 0.2.0 'view wide' 'CREATE VIEW wide AS SELECT availability FROM metric_row'
obstacle 0.2.0 'table notes' 'CREATE TABLE notes (run REFERENCES run_row (id))'
obstacle 0.2.0 'trigger edit' 'CREATE TRIGGER edit INSTEAD OF UPDATE ON run BEGIN SELECT 1; END'

# A merge names what it does not copy, and nothing else.
merge() {
    rm merged.db
    "$conclave" merge merged.db x.db >out 2>err || fail "no merge"
}
for file in merged.db "$released"/0.[12].0/sweep.db; do
    cat "$file" >x.db
    merge
    ! grep -q warning err || fail "$file: a warning without a reason"
    sql "$mine"
    merge
    says 'table "seen", index "seen_run", view "won", trigger "forget"'
done
cp merged.db x.db
sql "ALTER TABLE run ADD COLUMN note; UPDATE metric SET value = 'unsure', name = 'mine' WHERE rowid = 1"
merge
says 'column "run.note"'
cp merged.db x.db
gives "SELECT value FROM metric WHERE name = 'mine'" unsure

# ---- Several commands write to one database at once ----
printf 'duration: 5s\ncluster: {nodes: 3}\nalgorithm: raft\n' >short.yaml
"$conclave" sweep short.yaml --seeds 1..10000000 --jobs 1 --db busy.db --quiet >out 2>first &
sweep=$!
trap 'kill $sweep 2>err || true; rm -rf "$work"' EXIT
for _ in $(seq 400); do
    if [ -s busy.db ] && [ "$(sqlite3 busy.db 'SELECT count(*) > 0 FROM run' 2>err)" = 1 ]; then break; fi
    sleep 0.05
done
for second in 'run quickstart' 'tune quickstart' 'sweep quickstart' 'sweep short.yaml --seeds 1..10000000 --resume'; do
    status=0
    # shellcheck disable=SC2086
    timeout 60 "$conclave" $second --db busy.db >out 2>err || status=$?
    [ $status = 2 ] || fail "$second beside a sweep: status $status"
    says 'another Conclave command is writing'
done
kill $sweep
wait $sweep || true
grep -q ^interrupted first || fail "the first sweep was disturbed: $(cat first)"
trap 'rm -rf "$work"' EXIT
"$conclave" run short.yaml --db busy.db >out 2>err || fail "the database stays taken after the sweep"

runs=()
for seed in 1 2 3 4; do
    "$conclave" run short.yaml --seed $seed --db shared.db --quiet 2>>err &
    runs+=($!)
done
for run in "${runs[@]}"; do wait "$run" || fail "a run beside other runs failed"; done
[ "$(sqlite3 shared.db 'SELECT count(DISTINCT seed) FROM run')" = 4 ] || fail "a run is lost"
