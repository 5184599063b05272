#!/usr/bin/env bash
# described_faults.sh CONCLAVE: `check` describes the faults that `run` injects.
source "$(dirname "$0")/../../library"
cd "$work"
printf '%s\n' 'algorithm: lock' 'lock: {store: replicated, store_nodes: 3}' 'cluster: {nodes: 3}' 'duration: 2m' >s.yaml

# ---- A store node stays in its region, and on its machine ----
describes() { # PLACES PARTITION TEXT
    ends_with 0 check s.yaml --set "cluster.$1" --set "faults=[{at: 30s, for: 10s, partition: $2}]"
    inside out says "$3"
}
zones='regions={a: [n1, store], b: [n2, store], c: [n3, store]}'
describes "$zones" '[leader_region]' "region | the rest; the store nodes s1 s2 s3: with the leader if in its region"
describes 'regions={a: [n1, n2], b: [n3], c: store}' '[leader_region]' 'the rest with the store nodes s1 s2 s3'
describes "$zones" '[leader]' 'the leader | the rest with the store nodes s1 s2 s3'
describes 'regions={a: [n1, n2], b: [n3], c: store}' '[leader, leader_region]' "region | the rest with the store nodes"
describes "$zones" halves 'a random half with the store | the rest'
for shape in halves majority; do
    describes 'machines={m: [n1, s1]}' $shape 'with the store nodes s2 s3 | the rest; the store node s1 with the member on its machine'
done

# ---- The number of occurrences is that of the runs ----
occurs() { # SECTION TIMES TEXT LEAST MOST: the limits are those of the mean of 40 runs
    local entry="$1=[{$2, for: 1ms, pause: n1}]" count='SELECT count(*) FROM fault'
    ends_with 0 check s.yaml --set "$entry"
    inside out says "$3, every"
    rm -f runs.db
    ends_with 0 run s.yaml --set "$entry" --runs 40 --db runs.db
    [ "$1" = faults ] || count="SELECT sum(value) FROM conclave_metric WHERE name = 'harmless_hiccups'"
    [ "$(sqlite3 runs.db "SELECT ($count) / 40.0 BETWEEN $4 AND $5")" = 1 ] || fail "$entry: $(sqlite3 runs.db "$count") in 40 runs"
}
occurs faults 'every: 30s' '3 times' 3 3
occurs faults 'every: 3m' never 0 0
occurs faults 'every: exponential(10m)' rarely 0.01 0.5
occurs faults 'every: exponential(100s)' 'about once' 0.5 1.5
occurs hiccups 'every: exponential(10m)' rarely 0.01 0.5
occurs hiccups 'every: 10m' rarely 0.01 0.5
occurs hiccups 'every: 50s' 'about 2 times' 2.1 2.9
