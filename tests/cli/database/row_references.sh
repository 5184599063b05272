#!/usr/bin/env bash
# row_references.sh CONCLAVE: stored elections and outages point to their faults, and leaderships to their elections.
source "$(dirname "$0")/../../library"
cd "$work"
gives() { [ "$(sqlite3 x.db "$1")" = "$2" ] || fail "$1: gives $(sqlite3 x.db "$1"), not $2"; }

# Harmless faults come before each cause, and at the same time.
cat >s.yaml <<'END'
duration: 200s
cluster: {nodes: 5}
algorithm: raft
faults:
  - {at: 30s, for: 1s, crash: follower}
  - {at: 40s, for: 30s, crash: leader}
  - {at: 40s, for: 1ms, pause: follower}
  - {at: 80s, for: 30s, isolate: leader}
  - {at: 140s, for: 10s, stop: leader}
END
linked() { echo "SELECT DISTINCT f.entry FROM $1 x JOIN fault f ON f.run_id = x.run_id AND f.number = x.fault WHERE $2 ORDER BY 1"; }
for causes in '' --causes; do
    ends_with 0 sweep s.yaml --vary algorithm=raft,lease --seeds 1..2 --jobs 1 --db x.db --replace $causes
    gives "$(linked election "x.trigger = 'crash'"); $(linked outage "x.cause = 'crash'")" $'faults.1\nfaults.1'
    gives "$(linked election "x.trigger = 'partition'"); $(linked outage "x.cause = 'partition'")" $'faults.3\nfaults.3'
    gives "$(linked election "x.trigger = 'stop'")" faults.4
    gives "SELECT count(*) FROM election WHERE trigger IN ('crash', 'partition', 'stop') AND fault IS NULL" 0
    gives "SELECT count(fault) FROM election WHERE trigger = 'startup'" 0
    gives 'SELECT count(*) FROM leadership l LEFT JOIN election e ON e.run_id = l.run_id AND e.number = l.election
        WHERE e.winner IS NOT l.node OR e.decided_ns <> l.begin_ns' 0
    gives 'SELECT DISTINCT cause IS NOT NULL FROM election' "$([ -n "$causes" ] && echo 1 || echo 0)"
done

# The stored causes are the printed ones.
ends_with 0 sweep s.yaml --seeds 1..3 --jobs 1 --db x.db --replace --causes
while IFS='|' read -r cause count; do
    matches "^  $cause +[0-9.]+ % +$count  "
done < <(sqlite3 x.db 'SELECT cause, count(*) FROM election GROUP BY cause')

# Regional leaders have a table of their own, and are in the story.
printf '%s\n' 'duration: 10s' 'cluster: {nodes: 6, regions: {eu: [n1, n2, n3], us: [n4, n5, n6]}}' 'algorithm: hierarchical' \
    'hierarchical: {regional_election: majority}' 'faults: [{at: 5s, crash: leader}]' >s.yaml
rm x.db
ends_with 0 run s.yaml --db x.db
says 'becomes the regional leader of eu' 'becomes the regional leader of us'
gives 'SELECT count(*) FROM conclave_regional_leader JOIN fault ON node = target WHERE conclave_regional_leader.end_ns = 5e9' 1
gives 'SELECT region FROM conclave_regional_leader WHERE end_ns = 1e10 ORDER BY 1' $'eu\nus'

# A node that wins again has not changed the leader.
printf '%s\n' 'duration: 10s' 'cluster: {nodes: 3, overrides: {n1: {raft.election_timeout: 200ms}}}' 'algorithm: raft' \
    'raft: {election_timeout: 2s..3s}' 'faults: [{at: 3s, for: 100ms, crash: leader}]' >s.yaml
in_full 0 run s.yaml
matches 'leader changes +none; re-elections of the same leader: 1'

# `why` says why the first candidate lost.
printf '%s\n' 'duration: 2s' 'algorithm: raft' 'raft: {initial_log: [1, 3, 3]}' 'network: {latency: 10ms}' 'cluster:' '  nodes: 3' \
    '  overrides: {n1: {raft.election_timeout: 150ms}, n2: {raft.election_timeout: 155ms}, n3: {raft.election_timeout: 300ms}}' >s.yaml
in_full 0 why s.yaml
says 'n3 refused its vote to n1: the log of n3 was newer'
