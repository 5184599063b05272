#!/usr/bin/env bash
# repeat_servers.sh CONCLAVE SERVER-FILE…: 200 seeds (or $SEEDS) give the same runs with one job on one core, and with three
# jobs on all cores. The last seed also gives that run alone.
mapfile -t files < <(realpath "${@:2}")
source "$(dirname "$0")/../../cli/program/library"
scenario=$root/analysis/program/go/servers/chaos.yaml seeds=${SEEDS:-200}
core=$(taskset -pc $$ | grep -oE '[0-9]+$')

sweep() { # FILE JOBS COMMAND… : a run that breaks a promise must repeat, too
    "${@:3}" sweep "$scenario" --program "$1" --seeds "1..$seeds" --jobs "$2" --db "$2.db" >out 2>err \
        || [ $? = 1 ] || fail "the sweep of $1 failed"
    ! grep -q 'not deterministic\|ended early' err || fail "$1 has failed"
    sqlite3 "$2.db" 'SELECT trace_hash FROM run ORDER BY seed' >"$2.txt"
    [ "$(sort -u "$2.txt" | wc -l)" = "$seeds" ] || fail "$1 has not made $seeds different runs"
    rm "$2".db*
}
for file in "${files[@]}"; do
    sweep "$file" 1 taskset -c "$core" conclave
    sweep "$file" 3 conclave
    diff 1.txt 3.txt >out || fail "$file: the same seed gives another run"
    conclave run "$scenario" --program "$file" --seed "$seeds" >out 2>err || [ $? = 1 ] || fail "the run of $file failed"
    says ", hash $(tail -n 1 1.txt)"
    echo "${file##*/}: all $seeds seeds repeat"
done
