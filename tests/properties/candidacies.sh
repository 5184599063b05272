#!/usr/bin/env bash
# candidacies.sh CONCLAVE: every candidacy and every period of split brain has a row. rows.py checks all algorithms.
source "$(dirname "$0")/../library"
cd "$work"
gives() { [ "$(sqlite3 "$1" "$2")" = "$3" ] || fail "$1: $2: gives $(sqlite3 "$1" "$2"), not $3"; }
rows() { # FILE: both tables of the last run
    local run='(SELECT max(id) FROM run)'
    sqlite3 "$1" "SELECT * FROM conclave_candidacy WHERE run_id = $run" "SELECT * FROM conclave_split_brain WHERE run_id = $run" | cut -d '|' -f 2-
}
cat >terms.yaml <<'YAML'
algorithm: raft
raft: {election_timeout: 150ms..200ms, heartbeat_interval: 50ms}
cluster: {nodes: 5}
duration: 60s
network: {latency: 10ms..30ms}
faults:
  - {every: 15s, for: 2s, partition: halves}
  - {at: 22s, for: 2s, isolate: leader}
YAML
cat >split.yaml <<'YAML'
algorithm: bully
cluster: {nodes: 3}
duration: 10s
faults: [{at: 2s, for: 2s, isolate: n3}, {at: 8s, isolate: n3}]
YAML

# Terms that a minority uses up have rows, but no election.
ends_with 0 run terms.yaml --db terms.db --trace trace.txt
gives terms.db 'SELECT count(*) FROM conclave_candidacy' "$(grep -c ' campaigned' trace.txt)"
gives terms.db 'SELECT count(DISTINCT term) = max(term), sum(election ISNULL) > 30 FROM conclave_candidacy' '1|1'
# A member that returns with an older term is a candidate, but begins no round.
gives terms.db 'SELECT count(*) FROM election e WHERE (rounds, candidates) <> (SELECT count(DISTINCT newest), count(DISTINCT node)
    FROM (SELECT node, max(term) OVER (ORDER BY begin_ns) AS newest FROM conclave_candidacy WHERE election = e.number))' 0
gives terms.db 'SELECT count(*) FROM conclave_split_brain' 0

ends_with 0 run terms.yaml --db ends.db --set campaigns=manual --set duration=9s --set 'faults=[{at: 0s, for: 4s, isolate: n1},
    {at: 0s, isolate: n2}, {at: 1s, campaign: n1}, {at: 2s, campaign: n3}, {at: 5s, campaign: n2}, {at: 6s, campaign: n2},
    {at: 7s, for: 500ms, crash: n2}, {at: 8s, campaign: n2}]'
gives ends.db 'SELECT node, term, begin_ns / 1000000000, end_ns / 1000000000, outcome, election FROM conclave_candidacy' 'n1|1|1|4|lost|
n3|1|2|2|won|1
n2|1|5|6|retried|
n2|2|6|7|crashed|
n2|3|8|9|open|'

ends_with 0 run split.yaml --db split.db
gives split.db 'SELECT kind, old_leader, new_leader, begin_ns / 1000000000, end_ns / 1000000000, open FROM conclave_split_brain' \
    $'overlap|n3|n2|2|4|0\noverlap|n3|n2|8|10|1'
ends_with 0 run terms.yaml --db late.db --set 'faults=[{at: 5s, for: 4s, pause: leader}]' --set 'workload={interval: 100ms, duration: 200ms, guard: none}'
gives late.db 'SELECT kind, begin_ns / 1000000000, end_ns / 1000000000 FROM conclave_split_brain' 'stale_write|5|9'

# Each way into a database gives the same rows.
ends_with 0 run split.yaml --seed 3 --db one.db
rows one.db >expected
ends_with 0 run split.yaml --runs 3 --db runs.db
ends_with 0 sweep split.yaml --seeds 1..3 --jobs 2 --causes --db sweep.db
ends_with 0 sweep split.yaml --seeds 1..3 --jobs 1 --db sweep.db --replace
for shard in 0 1; do ends_with 0 sweep split.yaml --seeds 1..3 --shard $shard/2 --db shard$shard.db; done
ends_with 0 merge merged.db shard0.db shard1.db
for file in runs.db sweep.db merged.db; do rows $file | cmp - expected; done
ends_with 0 replay merged.db --run 3
ends_with 0,1 tune split.yaml --vary bully.heartbeat_interval=100ms..120ms --jobs 1 --db tune.db
gives tune.db 'SELECT count(*) > 0, sum(id NOT IN (SELECT run_id FROM conclave_candidacy)) FROM run' '1|0'

for old in "$root"/tests/data/databases/*/sweep.db; do
    cat "$old" >old.db
    rm merged.db
    ends_with 0 merge merged.db old.db
    for file in old.db merged.db; do
        ends_with 0 run split.yaml --seed 3 --db $file
        rows $file | cmp - expected
        gives $file 'DELETE FROM run WHERE id = (SELECT max(id) FROM run); PRAGMA integrity_check; PRAGMA user_version;
            SELECT count(*) FROM conclave_candidacy WHERE run_id NOT IN (SELECT id FROM run);
            SELECT count(*) FROM conclave_split_brain WHERE run_id NOT IN (SELECT id FROM run)' $'ok\n15\n0\n0'
    done
done
