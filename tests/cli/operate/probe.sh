#!/usr/bin/env bash
# probe.sh CONCLAVE: `conclave probe` notices a freeze, and leaves a usable recording after Ctrl-C.
source "$(dirname "$0")/../../library"
cd "$work"
mkdir data

set -m # else a job in the background ignores SIGINT
"$conclave" probe --duration 15s --dir data -o stalls.csv >out 2>&1 &
probe=$!
set +m
for _ in $(seq 200); do
    if grep -rqs '^begin,' .; then break; fi
    sleep 0.05
done
kill -STOP $probe
sleep 0.5
kill -CONT $probe
sleep 0.1
kill -INT $probe
wait $probe || true

[ -z "$(ls -A data)" ] || fail "a file stays behind"
awk -F, '$1 == "wake" && $3 >= 450 { found = 1 } END { exit !found }' stalls.csv || fail "the freeze is not recorded"
tr '\n' ' ' <out | grep -q 'wake-ups were late.*remain  *unseen' || fail "there is no summary"
# A busy host records many stalls. With close priorities, one of them can let both routers become master at the start.
echo '{duration: 1m, system: keepalived, keepalived: {advert_int: 5, track_script: true}, cluster: {nodes: 2, priorities: {n1: 250, n2: 10}},
  hiccups: [{recorded: stalls.csv, of: all}]}' >a.yaml
"$conclave" tune a.yaml --json --budget 1h >out
is 'candidates[0].rides_out_recording' 1
holds "j ->> 'notes' LIKE '%recorded stalls cover only%'"
echo "the probe records a freeze"
