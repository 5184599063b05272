#!/usr/bin/env bash
# existing_outputs.sh CONCLAVE: what happens to the files that exist where a command writes.
# inputs_stay.sh has the files that the same command reads.
# shellcheck source=tests/library
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot python3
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
# spares FILE ARGUMENT…: the command refuses to replace this file, and says what to do.
spares() {
    changes_nothing refuses "would replace $1, which" "${@:2}"
    says 'remove or rename the file'
}

echo '{duration: 2s, algorithm: raft, cluster: {nodes: 3}}' >s.yaml
gzip -dc "$root/tests/data/logs/patroni-store.log.gz" >p.log
ends_with 0 run s.yaml --db r.db

# ---- An output replaces only an empty file, or an earlier output of its kind ----

for member in a b c; do cp "$samples/etcd.conf.yml" etcd-$member.yml; done
echo '{duration: 2s, algorithm: raft, cluster: {nodes: 3}, faults: [{at: 1s, crash: leader}], expect: [elections == 0]}' >failing.yaml
ends_with 0 sweep s.yaml --runs 2 --db sweep.db
mkdir earlier

# The kind, whether it has a seal, the file's ending, and a command line whose last word is the option.
writers() {
    cat <<'END'
junit no xml run s.yaml --junit
junit no xml run s.yaml failing.yaml --junit
junit no xml check s.yaml --junit
junit no xml sweep s.yaml --runs 2 --db sweep.db --replace --junit
junit no xml compare sweep.db --junit
junit no xml compare sweep.db --against sweep.db --junit
junit no xml fuzz s.yaml --runs 2 --junit
trace no txt run s.yaml --trace
trace no txt replay r.db 1 --trace
trace no txt timeline failing.yaml -o
trace no json timeline failing.yaml -o
trace no log timeline failing.yaml -o
picture no svg timeline failing.yaml -o
picture no png timeline failing.yaml -o
picture no pdf timeline failing.yaml -o
picture no svg plot r.db --kind leadership -o
picture no png plot r.db --kind leadership -o
picture no pdf plot r.db --kind leadership -o
picture no svg survive s.yaml -o
csv no csv plot r.db --kind leadership --csv
html no html report r.db -o
html no html logs p.log -o
html no html review etcd-a.yml -o
recording yes csv probe --duration 1ms -o
gnuplot yes gp plot r.db --kind leadership -o
scenario yes yaml import etcd-a.yml -o
scenario yes yaml logs p.log -o
scenario yes yaml shrink failing.yaml -o
scenario yes yaml tune quickstart -o
markdown yes md logs p.log -o
markdown yes md review etcd-a.yml -o
alerts yes yml review etcd-a.yml --quiet --alerts
END
    if "$conclave" playground s.yaml >/dev/null 2>&1; then echo 'html no html playground s.yaml -o'; fi # not every build has the page
}

while read -r kind has_seal ending line; do
    read -ra command <<<"$line"
    file=file.$ending
    for mine in s.yaml r.db etcd-a.yml; do
        cp "$mine" "$file"
        spares "$file" "${command[@]}" "$file"
    done
    : >"$file"
    ends_with 0,1 "${command[@]}" "$file"
    [ -s "$file" ] || fail "the file is still empty"
    ends_with 0,1 "${command[@]}" "$file"
    cp "$file" "earlier/$kind"
    if [ "$has_seal" = yes ]; then
        for edit in '1s/$/ mine/' '$a# mine' '$d'; do
            sed "$edit" "earlier/$kind" >"$file"
            spares "$file" "${command[@]}" "$file"
        done
    fi
    rm -f file*
done < <(writers)

for file in earlier/*; do
    [ "$file" = earlier/junit ] || spares "$file" run s.yaml --junit "$file"
    [ "$file" = earlier/scenario ] || spares "$file" import etcd-a.yml -o "$file"
done
says 'another kind of output (trace)'
printf '%s\n' kind,start_unix,length_ms begin,1000.0000,0.0 wake,1001.0000,500.0 end,1003.0000,0.0 >by-hand.csv
spares by-hand.csv probe --duration 1ms -o by-hand.csv

# Each kind of plot has its own columns.
ends_with 0 sweep failing.yaml --set 'expect=[]' --vary cluster.nodes=3,5 --vary network.loss=0%,1% --runs 3 --db grid.db
ends_with 0 logs p.log --db night.db
for plot in 'grid.db --kind '{overview,distribution,downtime,sensitivity,heatmap,lanes,trade-off} \
    'grid.db --kind heatmap --metric elections --metric downtime.total' \
    'r.db --kind '{leadership,storm,terms} 'night.db --kind leadership'; do
    read -ra words <<<"$plot"
    ends_with 0 plot "${words[@]}" --csv each.csv
done
ends_with 0 plot r.db --kind terms --csv each.csv

# The mark leaves a PNG valid: gnuplot's chunks follow it, and its checksum is right.
ends_with 0 plot r.db --kind leadership -o marked.png
python3 - <<'END' || fail "marked.png is damaged"
import struct, zlib
rest = open("marked.png", "rb").read()[8:]
while rest:
    end = 8 + struct.unpack(">I", rest[:4])[0]
    assert struct.pack(">I", zlib.crc32(rest[4:end])) == rest[end:end + 4]
    rest = rest[end + 4:]
END

# HTML does not go into a file whose name promises another format.
for name in r.md r.PDF; do changes_nothing refuses 'use .html' report r.db -o $name; done
for name in r.htm r.md.html report.v2; do ends_with 0 report r.db -o $name; done

spares failing.yaml fuzz s.yaml -o failing.yaml

# The shell makes the first file the output.
spares etcd-a.yml review --alerts etcd-*.yml
says '--alerts would replace'
ln -s etcd-a.yml link.md
spares link.md review s.yaml -o link.md
rm link.md
# SQLite refuses other files.
changes_nothing ends_with 2 run s.yaml --db etcd-a.yml

# Another program's file of the same format is no earlier output.
for terminal in svg pdfcairo pngcairo; do
    gnuplot -e "set terminal $terminal; plot x" >"theirs.${terminal%cairo}"
    spares "theirs.${terminal%cairo}" plot r.db --kind leadership -o "theirs.${terminal%cairo}"
done
# Another tool has changed the quotes, or has a fixed date, too.
tr "'" '"' <theirs.svg >cleaned.svg
spares cleaned.svg plot r.db --kind leadership -o cleaned.svg
printf '%%PDF-1.4\n/CreationDate (D:20000101000000+00)\nstartxref\n0\n%%%%EOF\n' >dated.pdf
spares dated.pdf plot r.db --kind leadership -o dated.pdf
for heading in time,node,term,comment label,estimate,low,high,runs,source label,run,value,at_least,notes; do
    echo "$heading" >theirs.csv
    spares theirs.csv plot r.db --kind terms --csv theirs.csv
done
for note in '1.5 #1 priority' '2.0 ! urgent'; do
    echo "$note" >notes.txt
    spares notes.txt run s.yaml --trace notes.txt
done
printf '<!doctype html>\n<html lang="en">\n<head>\n<title>On Conclave</title>\n' >theirs.html
spares theirs.html report r.db -o theirs.html
printf '<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n  <testsuite name="a" tests="1" failures="0" errors="0" time="0.1">\n' >theirs.xml
spares theirs.xml run s.yaml --junit theirs.xml

# Line ends and a byte order mark are no edit, and a title may have any characters.
{ printf '\xef\xbb\xbf' && sed 's/$/\r/' earlier/scenario; } >saved.yaml
ends_with 0 import etcd-a.yml -o saved.yaml
for _ in 1 2; do ends_with 0 run s.yaml --set 'scenario="a \"b\"\n<c>"' --junit titled.xml; done

# A copy with other variants has only its own seal.
ends_with 0,1 tune saved.yaml -o tuned.yaml
[ "$(grep -c 'while it is unedited' tuned.yaml)" = 1 ] || fail "not one seal" tuned.yaml

# Descriptors and pipes lose nothing.
echo mine >appended
"$conclave" run s.yaml --quiet --junit /dev/stdout >>appended
inside appended says mine '<testsuite'
ends_with 0 run s.yaml --trace /dev/null --junit >(cat >/dev/null)

# ---- Our own files are no configurations ----

# is_ours FILE: `import` takes the file for no configuration.
is_ours() {
    ends_with 2 import "$1"
    matches 'not the configuration of a real system|not the configuration of a system'
    rm "$1"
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

    echo 'end,1,0' >>"$other"
    ends_with 0 "${command[@]}"
    says "a new recording replaces $other"
    ends_with 0 check k.yaml

    cp etcd-a.yml "$other"
    spares "$other" "${command[@]}"
}
keeps_recordings k-store logs p.log
keeps_recordings k import etcd-a.yml --stalls "$root/tests/unit/import/kept/stalls-quoted.csv"

# The copy of a recording with a comment does not begin like an output.
{ echo '# rack 4' && cat earlier/recording; } >"$work/noted.csv"
for _ in 1 2; do ends_with 0 import etcd-a.yml --stalls "$work/noted.csv" -o noted.yaml; done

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
changes_nothing refuses 'would replace night/log.md' logs night -o night/log.md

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
    says 'recurring outages'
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
refuses 'which Conclave cannot read' run s.yaml --junit etcd-a.yml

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
