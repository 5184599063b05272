#!/usr/bin/env bash
# repeat.sh CONCLAVE PROGRAM…: 200 seeds give the same runs twice: with one job, and with several beside busy loops.
mapfile -t programs < <(realpath "${@:2}")
source "$(dirname "$0")/../../cli/program/library"

cat >hashicorp_raft.yaml <<'END'
duration: 6s
cluster: {nodes: 3}
network: {latency: exponential(15ms), loss: 5%}
disk: {sync: exponential(3ms)}
faults: [{at: 2s..3s, for: 1s, crash: leader}, {at: 3s..4s, for: 1s, pause: random}]
END
cat >client_go.yaml <<'END'
duration: 60s
cluster: {nodes: 3}
network: {latency: exponential(15ms), loss: 5%}
faults: [{at: 5s..10s, for: 5s, crash: leader}, {at: 30s..35s, for: 20s, pause: leader}]
END
sweep() { # PROGRAM JOBS : a run that breaks a promise must repeat, too
    local name=${1##*/}
    conclave sweep "$name.yaml" --program "$1" --set "algorithm=real_$name" --seeds 1..200 --jobs "$2" --db "$name$2.db" >out 2>&1 \
        || [ $? = 1 ] || fail "the sweep of $name failed"
    sqlite3 "$name$2.db" 'SELECT trace_hash FROM run ORDER BY seed' >"$name$2.txt"
    [ "$(sort -u "$name$2.txt" | wc -l)" = 200 ] || fail "$name has not made 200 different runs"
}
for program in "${programs[@]}"; do sweep "$program" 1; done
touch busy
for _ in $(seq "$(nproc)"); do while [ -e "$work/busy" ]; do :; done & done
for program in "${programs[@]}"; do
    sweep "$program" 7
    diff "${program##*/}"{1,7}.txt >out || fail "${program##*/}: the same seed gives another run"
    echo "${program##*/}: all 200 seeds repeat"
done
rm busy
wait
