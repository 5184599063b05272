#!/usr/bin/env bash
# stored_data.sh CONCLAVE: the sample databases of every release open whole. A conversion and a merge keep every row of every
# table, commands find every metric, and stored scenarios keep their meaning.
source "$(dirname "$0")/../../library"
cd "$work"
samples=$root/tests/data/databases

# ---- What has changed since a schema. This states it independently of the program ----

# The SQL for the present name of a metric.
present_name() { # SCHEMA
    local name=name
    [ "$1" != 1 ] || name="replace(name, 'downtime.', 'failover_time.')"
    echo "CASE name WHEN 'leader_moves' THEN 'leader_changes' WHEN 'needless_elections' THEN 'spurious_elections'
        WHEN 'split_brain_events' THEN 'leader_overlaps' WHEN 'split_brain_time' THEN 'leader_overlap_time' ELSE $name END"
}

# The rows of each table that is gone, as a query of today's tables.
declare -A merged=(
    [conclave_run_end]='SELECT run_id, end_vacant_ns FROM conclave_summary WHERE has_periods NOT NULL'
    [conclave_configuration_note]='SELECT run_id, configuration_note FROM conclave_summary WHERE configuration_note NOT NULL'
    [conclave_scenario]='SELECT run_id, settle_ns, timeout_ns, write_interval_ns, constant_metrics, drawn_faults FROM conclave_summary
        WHERE coalesce(settle_ns, timeout_ns, write_interval_ns, constant_metrics) NOT NULL'
    [conclave_invariants]='SELECT run_id, invariants_in_force, invariants_excused, invariants_violated, broken_assumptions
        FROM conclave_summary WHERE invariants_in_force NOT NULL'
    [conclave_last_outage]='SELECT run_id, last_outage_whole_ns FROM conclave_summary WHERE last_outage_whole_ns NOT NULL'
    [conclave_tail]='SELECT run_id, tail_recovers, tail_cuts_goals, tail_broken, tail_needed_ns, tail_late_entry, tail_late_ns,
        tail_unsettled_ns FROM conclave_summary WHERE tail_cuts_goals NOT NULL'
    [conclave_drawn]='SELECT run.id AS run_id, value FROM run, json_each(drawn)'
    [conclave_sometimes]='SELECT run_id, text FROM expectation WHERE sometimes'
)

# ---- Rows ----

# Each line has a table and its columns. Schema 2 has views over private tables; in later ones, only `origin` is such a view.
tables_of() { # FILE
    sqlite3 "$1" "SELECT t.name, group_concat('\"' || c.name || '\"') FROM sqlite_schema AS t, pragma_table_info(t.name) AS c
        WHERE t.name IN ('origin', 'sweep') OR t.type = iif((SELECT user_version FROM pragma_user_version) = 2, 'view', 'table')
        GROUP BY t.name"
}

# Prints the rows that OLD had, as FILE has them. Rows that belong to no run are compared by `keeps_rows`.
rows_in() { # OLD FILE
    local table columns from last schema script=''
    read -r -d '' last schema < <(sqlite3 "$1" 'SELECT max(id) FROM run; PRAGMA user_version') || true
    while IFS='|' read -r table columns; do
        from=$table
        if [ "$1" = "$2" ]; then
            [ "$table" != metric ] || columns=${columns/\"name\"/$(present_name "$schema")}
        elif [ -v "merged[$table]" ]; then
            from="(${merged[$table]})" columns='*'
        fi
        case $table in
            origin_text | origin_of_run) continue ;; # `origin` shows them
            tune_advice) [ "$2" != merged.db ] || continue ;; # a merge copies only runs, and says so
            run) from+=" WHERE id <= $last" ;;
            sweep | recording_text | conclave_host_file | conclave_numbering | conclave_variant_place) ;;
            *) from+=" WHERE run_id <= $last" ;;
        esac
        script+="SELECT '$table', $columns FROM $from;"
    done < <(tables_of "$1")
    sqlite3 -bail -quote "$2" "$script" | LC_ALL=C sort
}

# Counts the values of the old runs that only schemas 10 and later know. For other runs, they must be NULL and not 0.
recorded="WITH old AS (SELECT id FROM run WHERE version <> '$("$conclave" --version | grep -oE '[0-9]+\.[0-9]+\.[0-9]+' | head -1)')
    SELECT (SELECT count(drawn) FROM run WHERE id IN old), (SELECT count(settle_ns) FROM conclave_summary WHERE run_id IN old),
    (SELECT count(sometimes) FROM expectation WHERE run_id IN old)"
recorded_in() { # OLD
    case $(sqlite3 "$1" 'PRAGMA user_version') in
        [1-9]) echo '0|0|0' ;;
        1[0-2]) sqlite3 "$1" 'SELECT count(*), count(*), (SELECT count(*) FROM expectation JOIN conclave_scenario USING (run_id))
            FROM conclave_scenario' ;;
        *) sqlite3 "$1" "$recorded" ;;
    esac
}

keeps_rows() { # FILE
    [ "$(sqlite3 "$1" 'PRAGMA integrity_check; PRAGMA foreign_key_check')" = ok ] || fail "$database: $1 is damaged"
    [ "$(sqlite3 "$1" 'PRAGMA user_version')" = "$today" ] || fail "$database: $1 has an earlier schema"
    [ "$(sqlite3 "$1" 'SELECT (SELECT count(*) FROM conclave_election) = count(*) FROM election')" = 1 ] ||
        fail "$database: conclave_election lacks elections in $1"
    [ "$(sqlite3 "$1" "$recorded")" = "$(recorded_in old.db)" ] || fail "$database: $1 has values that were never recorded, or lacks some"
    rows_in old.db "$1" >after
    diff <(if [ "$1" = merged.db ]; then grep -v "^'tune_advice'" before; else cat before; fi) after >changed ||
        fail "$database: rows have changed in $1" changed
}

# ---- Metrics, as commands read them ----

ends_with 0 list metrics --all --json
metrics=$(query "SELECT group_concat(value ->> 'name') FROM answer, json_each(j, '\$.metrics')")

# Prints each metric's number of runs and estimate in each variant.
estimates_in() { # FILE; its runs may have failed
    ends_with 0,1 compare "$1" --metric "$metrics" --json
    query "SELECT m.value ->> 'metric', v.value ->> 'runs', v.value ->> 'samples', v.value ->> 'estimate'
        FROM answer, json_each(j) AS m, json_each(m.value, '\$.variants') AS v"
}

# Every stored metric has a present name, and `compare` has a value for it. Percentiles and means of times come from other rows.
# Two removed metrics only keep their rows.
finds_metrics() {
    local name
    for name in $(sqlite3 old.db "SELECT DISTINCT $(present_name "$(sqlite3 old.db 'PRAGMA user_version')") FROM metric
            WHERE value NOT NULL AND name NOT GLOB '*.p[0-9]*' AND name NOT GLOB '*.mean'
            AND name NOT IN ('hiccup_elections', 'elections_without_crash')"); do
        grep -q "^$name|.*|[-0-9][^|]*$" estimates || fail "$database: compare has no value of $name" estimates
    done
}

# ---- Every sample ----

ends_with 0 run quickstart --db today.db --quiet
today=$(sqlite3 today.db 'PRAGMA user_version')
echo '2026-01-01 10:00:00 a1 became leader at term 2' >night.log
for database in "$samples"/*/*.db; do
    rm -f merged.db
    tee old.db <"$database" >converted.db
    rows_in old.db old.db >before
    if [ "${database##*/}" = observed.db ]; then
        ends_with 0 merge merged.db old.db
        keeps_rows merged.db
        refuses 'observed in logs' replay merged.db 1
        ends_with 0 logs night.log --system etcd --nodes 3 --db converted.db --quiet
        keeps_rows converted.db
        continue
    fi
    estimates_in old.db >estimates
    finds_metrics
    ends_with 0,1 merge merged.db old.db
    keeps_rows merged.db
    ends_with 0 run quickstart --db converted.db --quiet
    keeps_rows converted.db
    sqlite3 converted.db 'DELETE FROM run WHERE id = (SELECT max(id) FROM run)'
    for file in merged.db converted.db; do
        estimates_in $file | diff estimates - >changed || fail "$database: compare has other values in $file" changed
    done
    cmp old.db "$database" || fail "reading has changed $database"
done
[ "$(for database in "$samples"/*/runs.db; do sqlite3 "$database" 'PRAGMA user_version'; done | sort -un | head -n $((today - 1)))" \
    = "$(seq $((today - 1)))" ] || fail "a schema has no sample"

# ---- Stored scenarios and files with spellings that a file may no longer have ----

cat "$samples/0.14.0/spellings.db" >spellings.db
cp spellings.db converted.db
ends_with 0 run quickstart --db converted.db --quiet
rm merged.db
ends_with 0,1 merge merged.db spellings.db
for run in $(sqlite3 spellings.db 'SELECT id FROM run'); do
    for file in spellings.db converted.db merged.db; do ends_with 0 replay $file "$run"; done
    ends_with 0 run spellings.db "$run" --db "again-$run.db" --quiet
    ends_with 0 replay "again-$run.db" 1
    [ "$(sqlite3 "again-$run.db" 'SELECT trace_hash FROM run')" = "$(sqlite3 spellings.db "SELECT trace_hash FROM run WHERE id = $run")" ] ||
        fail "run $run of spellings.db is another run now"
done
ends_with 0 run spellings.db 1 --json
is 'expectations[0].text' 'leader_changes == 1' && is 'expectations[3].text' 'effective_split_brain_time < 1s'
refuses leader_changes run spellings.db 1 --set 'expect=[leader_moves == 1]'
ends_with 0 compare "$samples/0.14.0/objectives.db" --json
holds "(SELECT group_concat(value ->> 'verdict') FROM json_each(j, '\$[0].variants[0].objectives')) = 'passed,passed'"

# ---- Goals on removed metrics keep their stored outcome, and are undecided if they are judged again ----

cat "$samples/0.16.0/removed.db" >removed.db
ends_with 0 replay removed.db 1
ends_with 1 compare removed.db --json
holds "(SELECT group_concat(value ->> 'verdict') FROM json_each(j, '\$[0].variants[0].objectives')) = 'not_tested,passed'"
ends_with 1 run removed.db 1 --set 'objectives=[]' --json
holds "(SELECT group_concat(ifnull(value ->> 'value', 'none')) FROM json_each(j, '\$.expectations')) = 'none,none,1'"
ends_with 0 why removed.db 1 --set 'expect=[]' && omits 'no run had anything to measure'
ends_with 0 run removed.db 1 --set 'objectives=[]' --set 'expect=[elections == 1]'
