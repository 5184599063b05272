#!/usr/bin/env bash
# client_go.sh CONCLAVE PROGRAM: short tests of the example with client-go.
client_go=(--program "$(realpath "$2")")
source "$(dirname "$0")/../../cli/program/library"
meets() { # VARIANT EXPECTATIONS OPTION…
    ends_with 0 run real/faults-client-go --variant "$1" --set "expect=[$2]" "${client_go[@]}" "${@:3}"
}

# ---- client-go waits for the lease, has two leaders after a pause, and can give the lease back ----
meets crash 'safety_violations == 0, elections == 1, downtime.max > 12s, downtime.max < 25s'
meets cut 'safety_violations == 0, elections == 1, leader_overlap_time == 0s'
meets pause 'safety_violations == 1, leader_overlap_time > 9s, leader_overlap_time < 11s' && says 'excuses a violation'
meets crash 'safety_violations == 0, elections == 1, downtime.max < 5s' \
    --set 'faults=[{at: 10s, stop: leader}]' --set real_client_go.release_on_cancel=true

# ---- After a lost answer, it has two leaders as often and as long as our model ----
ends_with 0 sweep real/client-go-two-leaders --seeds 1..200 --db model.db
ends_with 1 sweep real/client-go-two-leaders --seeds 1..12 --db real.db "${client_go[@]}"
overlap() { sqlite3 "$1" "SELECT CAST(1000 * avg(value) AS INTEGER) FROM metric WHERE name = 'leader_overlap_time'"; }
model=$(overlap model.db) real=$(overlap real.db)
# The standard error of 12 runs is 150 ms.
((real > 0 && real - model < 450 && model - real < 450)) || fail "mean split brain: $real ms with client-go, $model ms with the model"
echo "client-go works"
