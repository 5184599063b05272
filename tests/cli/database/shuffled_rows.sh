#!/usr/bin/env bash
# shuffled_rows.sh CONCLAVE: seeds that share a scenario with shuffled priorities store the same runs as seeds that each read it anew.
source "$(dirname "$0")/../../library"
cd "$work"

echo '{duration: 20s, algorithm: raft, cluster: {nodes: 5, priorities: shuffled}, network: {latency: 1ms..9ms},
    faults: [{at: 5s, for: 5s, crash: n1}]}' >a.yaml
options=(--vary 'algorithm=bully,mongodb' --vary 'cluster.nodes=3,5' --runs 10 --jobs 2)
ends_with 0,1 sweep a.yaml "${options[@]}" --db shared.db
# A draw makes each seed read the scenario, even if it has only one value.
echo '{extends: a.yaml, draw: {network.loss: [0%]}}' >drawn.yaml
ends_with 0,1 sweep drawn.yaml "${options[@]}" --db reread.db

for rows in 'id, variant, seed, trace_hash FROM run' '* FROM election' '* FROM metric'; do
    sqlite3 shared.db "SELECT $rows" >shared.txt
    sqlite3 reread.db "SELECT $rows" >reread.txt
    [ -s shared.txt ] || fail "no rows: $rows"
    cmp shared.txt reread.txt || fail "these rows differ: $rows"
done
[ "$(sqlite3 shared.db 'SELECT count(DISTINCT winner) FROM election WHERE number = 1')" -ge 3 ] || fail 'the seeds have one order'
# The last variant has its own settings, and not those of the first.
ends_with 0 replay shared.db 40
