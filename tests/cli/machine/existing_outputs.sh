#!/usr/bin/env bash
# existing_outputs.sh CONCLAVE: what happens to the files that exist where a command writes.
# inputs_stay.sh has the files that the same command reads.
# shellcheck source=tests/library
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot
mkdir "$work/files"
cd "$work/files"
samples=$root/tests/unit/import/samples

state() { find . -type f -exec cksum {} + | sort; }
# changes_nothing CHECK…: no file appears, changes or disappears.
changes_nothing() {
    local before
    before=$(state)
    "$@"
    [ "$(state)" = "$before" ] || fail "a file has changed"
}
# spares FILE ARGUMENT…: the command refuses to replace this configuration.
spares() { changes_nothing refuses "$1, but this file is a configuration of" "${@:2}"; }
replace() { ends_with 0 run s.yaml --junit "$1"; inside "$1" says '<testsuite'; }

echo '{duration: 2s, algorithm: raft, cluster: {nodes: 3}}' >s.yaml
gzip -dc "$root/tests/data/logs/patroni-store.log.gz" >p.log
ends_with 0 run s.yaml --db r.db

# ---- No output replaces a configuration ----

for member in a b c; do cp "$samples/etcd.conf.yml" etcd-$member.yml; done
spares etcd-a.yml review --alerts etcd-*.yml
says '--alerts would write' 'configuration of etcd'
ln -s etcd-a.yml link.md
spares link.md review s.yaml -o link.md
spares etcd-a.yml import etcd-b.yml -o etcd-a.yml
spares etcd-a.yml logs p.log -o etcd-a.yml
spares etcd-a.yml tune s.yaml -o etcd-a.yml
spares etcd-a.yml run s.yaml --trace etcd-a.yml
spares etcd-a.yml run s.yaml --db etcd-a.yml
spares etcd-a.yml plot r.db --kind downtime --csv etcd-a.yml
cp etcd-a.yml s.db # the default of --db
spares s.db sweep s.yaml
rm s.db link.md

for file in "$samples"/* "$root"/tests/unit/import/kept/*; do
    case ${file##*/} in
        prom-* | stalls-*) continue ;;   # measurements
        kafka-own-image.yaml) continue ;; # only --system tells what it is
    esac
    cat "$file" >real
    refuses 'is a configuration of' run s.yaml --junit real
    cmp "$file" real
done

# A configuration with a mistake is still one, wherever the mistake is.
for line in 1 8 '$'; do
    sed "${line}a broken: [\"" "$samples/patroni.yml" >real
    spares real run s.yaml --junit real
done
printf 'variant: flatcar\nsystemd:\n  units:\n    - contents: |\n        [Service]\n        ExecStart=/usr/bin/etcd --name a\n' >real
spares real run s.yaml --junit real

# ---- Our own files are no configurations ----

# is_ours FILE: `import` takes the file for no configuration, and an output replaces it.
is_ours() {
    ends_with 2 import "$1"
    matches 'not the configuration of a real system|not the configuration of a system'
    replace "$1"
}
mkdir own
systems=(etcd kubernetes)
! is_large_sample || mapfile -t systems < <(system_names)
for system in "${systems[@]}"; do
    ends_with 0 import --system "$system" --nodes 3 -o own/mine.yaml
    ends_with 0,1 run own/mine.yaml --json --junit own/junit.xml --trace own/trace
    cp "$work/out" own/run.json
    truncate -s '<1M' own/trace # `import` refuses a large file before it looks at the contents
    ends_with 0,1 review own/mine.yaml --json -o own/review.md --alerts own/rules.yml
    cp "$work/out" own/review.json
    ends_with 0 describe "$system" --json
    cp "$work/out" own/describe.json
    for file in own/*; do is_ours "$file"; done
done
# A picture quotes the scenario's title, which can look like a command line.
title=(--set 'scenario=Two etcd clusters --name a')
ends_with 0 run s.yaml "${title[@]}" --db own/titled.db
for _ in 1 2; do
    ends_with 0 plot own/titled.db --kind leadership -o own/plot.svg
    ends_with 0 plot own/titled.db --kind leadership -o own/plot.gp
    ends_with 0 timeline s.yaml "${title[@]}" -o own/timeline.svg
done
is_ours own/plot.svg
is_ours own/timeline.svg
for system in $(system_names); do
    cat "$root/scenarios/systems/$system.yaml" >own/system.yaml
    is_ours own/system.yaml
done
ends_with 0 import etcd-a.yml -o mine.yaml
refuses 'this is a scenario, not the configuration' import mine.yaml
ends_with 0 import etcd-a.yml mine.yaml
says 'mine.yaml says nothing about this election'

# ---- A replaced file keeps its mode ----

chmod 600 mine.yaml
ends_with 0 import etcd-a.yml -o mine.yaml
[ "$(stat -c %a mine.yaml)" = 600 ] || fail "the mode has changed"

# ---- Recordings beside a scenario ----

# There is room for a recording, but not for a scenario.
on_full_disk() (
    trap '' XFSZ
    ulimit -f 1
    "$@"
)
# keeps_recordings NAME ARGUMENT…: the command writes k.yaml, and wants to call its recording NAME-stalls.csv.
keeps_recordings() {
    local usual=$1-stalls.csv other=$1-2-stalls.csv command=("${@:2}" -o k.yaml)
    rm -f k.yaml k-*
    changes_nothing on_full_disk ends_with 3 "${command[@]}"
    says k.yaml

    echo 'my measurements' >"$usual"
    ends_with 0 "${command[@]}"
    says "$usual exists and stays"
    inside "$usual" says 'my measurements'
    inside k.yaml says "recorded: $other"
    ends_with 0 check k.yaml
    changes_nothing ends_with 0 "${command[@]}"
    omits replaces

    echo 'of another night' >"$other"
    ends_with 0 "${command[@]}"
    says "a new recording replaces $other"
    ends_with 0 check k.yaml

    cp etcd-a.yml "$other"
    spares "$other" "${command[@]}"
}
keeps_recordings k-store logs p.log
keeps_recordings k import etcd-a.yml --stalls "$root/tests/unit/import/kept/stalls-quoted.csv"

# ---- Outputs in a folder of logs ----

mkdir night
cp p.log night
ends_with 0 logs night --json
cp "$work/out" story.json
for output in night.md night.html night.yaml night.md night.html night.yaml; do
    ends_with 0 logs night -o night/$output --db night/night.db
done
ends_with 0 logs night --json
cmp "$work/out" story.json || fail "the outputs have changed the story"
mv night/p.log night/log.md
changes_nothing refuses 'would write to night/log.md' logs night -o night/log.md

# ---- The user's own `harm` in an older database ----

sql() { sqlite3 -bail x.db "$1"; }
gives() { [ "$(sql "$1")" = "$2" ] || fail "$1: does not give $2"; }
from() {
    cat "$root/tests/data/databases/$1/runs.db" >x.db
    sql "$2"
}
# Without a majority, the cluster stays down. Only our table of harms can show that.
echo '{duration: 5s, algorithm: raft, cluster: {nodes: 3}, faults: [{at: 1s, crash: all}]}' >down.yaml
while IFS='|' read -r release table mine; do
    from "$release" "$mine"
    own="SELECT sql FROM sqlite_schema WHERE sql LIKE '%mine%'; SELECT * FROM mine"
    before=$(sql "$own")
    ends_with 0,1 run down.yaml --db x.db
    [ "$table" = harm ] || says "is called \`$table\`"
    ends_with 0,1 run down.yaml --seed 2 --db x.db
    omits 'is called'
    gives "SELECT count(DISTINCT run_id) FROM $table" 2
    sql 'DELETE FROM run WHERE id < (SELECT max(id) FROM run)'
    gives "SELECT count(DISTINCT run_id) FROM $table" 1
    rm -f merged.db
    ends_with 0 merge merged.db x.db
    omits conclave_ 'column'
    [ "$(sqlite3 merged.db 'SELECT * FROM harm')" = "$(sql "SELECT * FROM $table")" ] || fail "merge loses harms"
    sql "UPDATE $table SET kind = 'stays_down', detail = 'restless'"
    ends_with 0 compare x.db
    says 'Outages keep returning'
    gives "$own" "$before"
done <<'END'
0.3.0|conclave_harm|CREATE TABLE harm (run_id, mine); INSERT INTO harm VALUES (1, 2); CREATE VIEW mine AS SELECT * FROM harm
0.3.0|conclave_harm|CREATE VIEW Harm AS SELECT 7 AS mine; CREATE VIEW mine AS SELECT * FROM harm
0.3.0|conclave_harm|CREATE TABLE mine (x); CREATE INDEX harm ON mine (x); CREATE TABLE harm_run (mine)
0.3.0|harm|CREATE TABLE mine (x); CREATE INDEX harm_run ON mine (x)
0.2.0|conclave_harm|CREATE TABLE harm (mine); CREATE INDEX harm_run ON harm (mine); CREATE VIEW mine AS SELECT * FROM harm
0.1.0|conclave_harm|CREATE VIEW harm AS SELECT 7 AS mine; CREATE VIEW mine AS SELECT * FROM harm
END
from 0.3.0 'CREATE TABLE conclave_harm (x)'
changes_nothing refuses 'needs this name' run s.yaml --db x.db

# ---- Files that we may not read or write ----

if [ "$(id -u)" = 0 ]; then # root ignores modes, unless it gives up that right
    limit=(setpriv '--bounding-set=-dac_override,-dac_read_search' '--inh-caps=-dac_override,-dac_read_search')
    "${limit[@]}" true || { echo "skipped: root cannot give up its rights here"; exit 0; }
    program=$conclave
    limited() { "${limit[@]}" "$program" "$@"; }
    conclave=limited
fi
trap 'chmod -R u+rwX "$work"; rm -rf "$work"' EXIT

chmod 200 etcd-a.yml
refuses 'cannot tell whether this is a configuration' run s.yaml --junit etcd-a.yml

mkdir shelf
cp r.db shelf/plain.db
cp r.db shelf/wal.db
sqlite3 shelf/wal.db 'PRAGMA journal_mode = WAL' >/dev/null
sqlite3 r.db 'PRAGMA journal_mode = WAL' 'UPDATE run SET seed = 7' '.shell cp r.db r.db-wal shelf' >/dev/null
sqlite3 x.db 'PRAGMA cache_size = 1' BEGIN 'UPDATE metric SET value = 5' '.shell cp x.db x.db-journal shelf'
chmod a-w shelf shelf/*
ends_with 0 compare shelf/plain.db
refuses 'is in WAL mode' compare shelf/wal.db
says 'copy shelf/wal.db to a folder'
omits killed journal
refuses 'is in WAL mode' run s.yaml --db shelf/wal.db
refuses 'copy shelf/r.db and shelf/r.db-wal' compare shelf/r.db
refuses 'copy shelf/x.db and shelf/x.db-journal' compare shelf/x.db
