#!/usr/bin/env bash
# database_names.sh CONCLAVE: in a database, the names of release 0.5.0 and those that begin with `conclave_` are ours.
# All other names belong to the users.
source "$(dirname "$0")/../../library"
cd "$work"

# This list never grows.
released='run origin election leadership fault traffic outage violation expectation metric nonvoter harm
    leadership_run fault_run traffic_run violation_run expectation_run nonvoter_run harm_run
    sweep origin_text origin_of_run recording_text tune_advice parameter_value origin_insert run_delete'
are_ours() { # NAME…
    local name
    [ $# -gt 0 ] || fail "the search has found no names"
    for name; do
        [[ $name = conclave_* ]] || grep -qwF -- "$name" <<<"$released" || fail "the name $name must begin with conclave_"
    done
}
has_our_names() {
    mapfile -t names < <(sqlite3 "$1" "SELECT name FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*'")
    are_ours "${names[@]}"
}
for _ in new replaced; do
    ends_with 0 sweep quickstart --seed 1 --db new.db --replace
    has_our_names new.db
done
for old in "$root"/tests/data/databases/*/sweep.db; do
    cp "$old" old.db
    ends_with 0 run quickstart --db old.db
    has_our_names old.db
done

# Some tables appear only when a command needs them. bulk.c declares a table that is in no file.
mapfile -t names < <(grep -rhoP --include='*.[ch]' --exclude=bulk.c \
    '(CREATE (UNIQUE )?(TABLE|VIEW|INDEX|TRIGGER) (IF NOT EXISTS )?|#define \w+_(TABLE|VIEW) ")\K[a-z]\w*' "$root/analysis/store")
are_ours "${names[@]}"

# ---- `parameter_value` was a free name in 0.4.0 ----
for own in 'TABLE parameter_value (mine)' 'VIEW parameter_value AS SELECT 7 AS mine' 'INDEX parameter_value ON run (seed)'; do
    cp new.db own.db
    sqlite3 -bail own.db "DROP VIEW IF EXISTS parameter_value; CREATE $own"
    cp "$root/tests/data/databases/0.3.0/sweep.db" old.db
    sqlite3 -bail old.db "CREATE $own"
    ends_with 0 sweep quickstart --seed 1 --db own.db --replace
    ends_with 0 run quickstart --db old.db
    for file in own.db old.db; do
        [ "$(sqlite3 $file "SELECT sql FROM sqlite_schema WHERE name = 'parameter_value'")" = "CREATE $own" ] || fail "$file lost its $own"
    done
    rm -f merged.db
    ends_with 0 merge merged.db own.db
    matches 'Keep own.db if you need its [a-z]+ "parameter_value"'
done

# Our own view is no addition, also in the words of 0.5.0.
for file in new.db "$root/tests/data/databases/0.5.0/sweep.db"; do
    rm merged.db
    ends_with 0 merge merged.db "$file"
    omits warning
done
