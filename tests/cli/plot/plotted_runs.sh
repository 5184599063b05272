#!/usr/bin/env bash
# plotted_runs.sh CONCLAVE: each point and curve of a plot has the runs that it claims.
source "$(dirname "$0")/../../library"
cd "$work"

# Runs that never had a leader have no downtime, and the plot says how many these are.
printf '%s\n' 'duration: 30s' 'algorithm: lease' 'cluster: {nodes: 5}' 'faults: [{at: 5s, for: 4s, crash: leader}]' >lossy.yaml
for sizes in --vary=cluster.nodes=3,5 --set=cluster.nodes=5; do
    ends_with 0 sweep lossy.yaml --vary network.loss=0%,30%,70% $sizes --runs 20 --replace
    ends_with 0 plot lossy.db -o lossy.gp
    inside lossy.gp matches 'label.*Downtime'
    matches 'Downtime: no value in [0-9]+ of '
done
missing=$(sqlite3 lossy.db "SELECT count(*) - count(value) FROM metric WHERE name = 'downtime.total'")
ends_with 0 plot lossy.db --metric downtime.total -o lossy.gp
says "no value in $missing of"

# A failure of --each-fault is one curve, also if the axis changes its entry.
printf '%s\n' 'duration: 6s' 'algorithm: raft' 'cluster: {nodes: 3}' \
    'faults: [{at: 1s, for: 1s, crash: leader}, {at: 3s, for: 1s, pause: leader}]' >two.yaml
ends_with 0 sweep two.yaml --each-fault --vary faults.1.for=100ms,1s,2s --runs 3
ends_with 0 plot two.db --kind sensitivity --csv curves.csv
[ "$(sqlite3 :memory: '.import --csv curves.csv c' 'SELECT count(DISTINCT series), count(*) FROM c')" = '2|6' ] \
    || fail "not two curves of three points" curves.csv

# --run shows that run alone, or is refused.
for kind in downtime election-time; do
    ends_with 0 plot two.db --kind $kind --run 3 --csv one.csv
    [ "$(sqlite3 :memory: '.import --csv one.csv c' 'SELECT run FROM c')" = 3 ] || fail "not the values of this run" one.csv
done
for kind in sensitivity messages heatmap trade-off; do refuses 'takes no --run' plot two.db --kind $kind --run 3 --csv one.csv; done
