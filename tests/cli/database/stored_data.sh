#!/usr/bin/env bash
# stored_data.sh CONCLAVE: the databases of every release open completely, and a new run changes none of their rows.
source "$(dirname "$0")/../../library"
cd "$work"

# Prints the rows of the old runs in a database, with the columns that the old file has.
old_rows() { # OLD-FILE FILE
    local table columns last
    last=$(sqlite3 "$1" 'SELECT max(id) FROM run')
    for table in run election leadership fault traffic outage violation expectation metric; do
        columns=$(sqlite3 "$1" "SELECT group_concat('\"' || name || '\"') FROM pragma_table_info('$table')")
        [ -n "$columns" ] || continue
        sqlite3 "$2" "SELECT '$table', $columns FROM $table WHERE $([ $table = run ] || echo run_)id <= $last"
    done | sort
}

for database in "$root"/tests/data/databases/*/{runs,sweep,other}.db; do
    tee old.db <"$database" >x.db
    ends_with 0 compare x.db --metric elections --json
    holds "(SELECT sum(value ->> 'runs') FROM json_each(j, '\$[0].variants')) = $(sqlite3 old.db 'SELECT count(*) FROM run')"
    ends_with 0 run quickstart --db x.db --quiet
    [ "$(sqlite3 x.db 'PRAGMA integrity_check; PRAGMA foreign_key_check')" = ok ] || fail "$database is damaged"
    [ "$(sqlite3 x.db 'SELECT count(*) FROM conclave_election')" = "$(sqlite3 x.db 'SELECT count(*) FROM election')" ] ||
        fail "conclave_election lacks elections of $database"
    # The conversion of schema 1 renames `downtime`, which meant the failover time there.
    if [ "$(sqlite3 old.db 'PRAGMA user_version')" = 1 ]; then
        sqlite3 old.db "UPDATE metric SET name = replace(name, 'downtime.', 'failover_time.')"
    fi
    old_rows old.db old.db >before
    old_rows old.db x.db >after
    diff before after >changed || fail "rows of $database have changed" changed
done
echo "the databases of all releases open, and keep their rows"
