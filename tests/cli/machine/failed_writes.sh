#!/usr/bin/env bash
# failed_writes.sh CONCLAVE: an output that cannot be written wastes no work, and damages no file.
# shellcheck source=tests/library
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot
cd "$work"
printf 'duration: 2s\nalgorithm: raft\ncluster: {nodes: 3}\n' >s.yaml
ends_with 0 sweep s.yaml --seeds 1..4 --db r.db

# with_room KB CHECK…: no file can grow beyond this size.
with_room() (
    trap '' XFSZ
    ulimit -f "$1"
    "${@:2}"
)

# ---- Outputs are checked first, even before an input is missed ----

mkdir folder
while read -ra words; do
    ends_with 3 "${words[@]}" missing/x
    says 'missing/x: No such file'
    ends_with 3 "${words[@]}" folder
    says 'folder: Is a directory'
done < <(
    printf '%s absent -o\n' fuzz import logs playground plot report review shrink survive timeline tune
    printf '%s absent --junit\n' check compare fuzz run sweep
    printf '%s\n' 'run absent --trace' 'review absent --alerts' 'plot absent --csv' 'probe -o'
)
for command in logs run sweep tune; do refuses 'cannot make this file' $command absent --db missing/x; done

# ---- A result is printed although the disk has become full ----

ln -s /dev/full full.yaml
ends_with 0 shrink s.yaml --for 'availability > 0' -o small.yaml
ends_with 3 shrink s.yaml --for 'availability > 0' -o full.yaml
sed '$d' small.yaml | cmp - out # only a file has a seal
answers() {
    ends_with 3 "$@" --json
    says 'No space left'
    holds 'json_valid(j)'
}
answers compare r.db --against r.db --junit full.yaml
answers tune s.yaml -o full.yaml
ln -s /dev/full full.md
answers review s.yaml -o full.md
for file in full.md full.yaml; do answers logs "$root/tests/data/logs/nomad.log.gz" -o $file; done
answers run s.yaml --junit full.yaml
answers sweep s.yaml --runs 2 --db late.db --junit full.yaml
ends_with 3 probe --duration 1ms -o full.yaml
says 'this machine had'
omits Next

# ---- gnuplot needs no room on a disk ----

plot=(plot r.db --kind leadership)
ends_with 0 "${plot[@]}" -o whole.svg
with_room 4 "$conclave" "${plot[@]}" --format svg | cmp - whole.svg
ends_with 0 "${plot[@]}" --title old -o old.svg
cp old.svg before.svg
with_room 4 ends_with 3 "${plot[@]}" -o old.svg
cmp old.svg before.svg || fail "the old plot is lost"

# with_gnuplot SCRIPT CHECK…
with_gnuplot() {
    printf '#!/bin/sh\n%s\n' "$1" >folder/gnuplot
    chmod +x folder/gnuplot
    PATH=$work/folder:$PATH "${@:2}"
}
with_gnuplot 'seq 99999 >&2; seq 99999; cat >/dev/null; echo "</svg>"' ends_with 0 "${plot[@]}" --format svg
{ seq 99999 && echo '</svg>'; } | cmp - out
with_gnuplot 'echo half; echo broken >&2; exit 1' ends_with 3 "${plot[@]}" --format svg
says '(exit status 1): broken'
omits half
with_gnuplot true ends_with 3 "${plot[@]}" --format svg

# ---- A truncated picture is an error, although gnuplot reports nothing ----

mkdir broken
for format in svg png pdf; do
    ends_with 0 "${plot[@]}" -o "whole.$format"
    cp "whole.$format" "kept.$format"
    with_gnuplot "cat whole.$format" ends_with 0 "${plot[@]}" -o "copy.$format"
    for size in 3 15 $(($(wc -c <"whole.$format") - 4)); do
        truncates="head -c $size whole.$format"
        with_gnuplot "$truncates" ends_with 3 "${plot[@]}" -o "broken/new.$format" --csv broken/new.csv
        says "incomplete picture of $size bytes"
    done
    with_gnuplot "$truncates" ends_with 3 "${plot[@]}" -o "kept.$format"
    cmp "kept.$format" "whole.$format" || fail "the old plot is lost"
    with_gnuplot "$truncates" ends_with 3 "${plot[@]}" --format "$format"
    [ ! -s out ] || fail "a part of the picture was printed"
done
for format in png pdf; do
    with_gnuplot "head -c 99 whole.$format" ends_with 3 timeline r.db 1 -o "broken/timeline.$format"
done
with_gnuplot 'head -c 99 whole.svg' ends_with 3 report r.db -o broken/report.html
[ -z "$(ls -A broken)" ] || fail "a broken picture leaves files"

# ---- merge leaves no journal, and does not inherit one ----

with_room 16 ends_with 3 merge m.db r.db
! compgen -G 'm.db*' || fail "a failed merge leaves files"
sqlite3 x.db 'PRAGMA cache_size = 1' BEGIN 'CREATE TABLE t AS SELECT zeroblob(999999)' '.shell cp x.db-journal m.db-journal'
ends_with 0 merge m.db r.db
[ "$(sqlite3 m.db 'SELECT count(*) FROM run')" = 4 ] || fail "an old journal has damaged the result"

# ---- Descriptors and pipes ----

"$conclave" sweep s.yaml --seeds 1..6 --resume --db r.db >&- 2>&-
"$conclave" sweep s.yaml --seeds 1..8 --resume --db r.db <&- >&- 2>&-
[ "$(sqlite3 r.db 'SELECT count(*) FROM run')" = 8 ] || fail "messages have damaged the database"

echo earlier >log
"$conclave" run s.yaml --junit /dev/stdout >>log
inside log says earlier '<testsuite'

mkfifo pipe
cat pipe >piped &
ends_with 0 run s.yaml --junit pipe
wait $!
inside piped says '<testsuite'

! compgen -G '*.part' || fail "temporary files are left"
