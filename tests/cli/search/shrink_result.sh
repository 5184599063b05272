#!/usr/bin/env bash
# shrink_result.sh CONCLAVE: `shrink` writes a scenario that is short in time and in lines, in the user's words.
source "$(dirname "$0")/../../library"
cd "$work"

# shrinks CONDITION LINES SECONDS: small.yaml shows the condition of s.yaml, and is no longer than this.
shrinks() {
    ends_with 0 shrink s.yaml --for "$1" -o small.yaml --quiet
    [ "$(sed '$d' small.yaml | wc -l)" -le "$2" ] || fail "more than $2 lines" small.yaml
    [ "$(grep -c '^#' small.yaml)" = 3 ] || fail 'not two lines of comments and a seal' small.yaml
    rm -f small.db
    ends_with 0 run small.yaml --db small.db
    [ "$(sqlite3 small.db "SELECT duration_ns <= $3e9 FROM run")" = 1 ] || fail "longer than $3 s" small.yaml
}

# ---- A system keeps its name and its settings, and a recurring fault stays one entry ----
cat >s.yaml <<END
system: mongodb
mongodb: {electionTimeoutMillis: 2000, heartbeatIntervalMillis: 500}
etcd: {election-timeout: 2000}
cluster: {nodes: 3}
duration: 1h
workload: {interval: 0s}
faults: [{every: 1m..3m, for: 3s..4s, isolate: follower}]
variants: [{name: other, set: {system: etcd}}]
END
shrinks 'spurious_elections > 5' 12 1000
inside small.yaml says 'system: mongodb' 'electionTimeoutMillis: 2000' 'every: 1m..3m'
inside small.yaml omits algorithm etcd
ends_with 1 run small.yaml --set mongodb.electionTimeoutMillis=10000

# ---- One occurrence of a recurring fault gets a fixed time ----
shrinks 'spurious_elections > 0' 12 60
inside small.yaml omits every

# ---- A guessed setting stays a guess ----
echo 'assumed: {mongodb.electionTimeoutMillis: 2000}' >>s.yaml
shrinks 'spurious_elections > 0' 13 60
inside small.yaml says 'assumed: {mongodb.electionTimeoutMillis: 2000}'

# ---- A regression test keeps enough nodes for a fix that needs a majority ----
printf '%s\n' 'algorithm: bully' 'cluster: {nodes: 5}' 'duration: 20s' 'faults: [{at: 5s, for: 10s, isolate: leader}]' >s.yaml
ends_with 0 shrink s.yaml --for 'effective_split_brain_time > 1s' --as-test -o small.yaml --quiet
ends_with 1 run small.yaml
ends_with 0 run small.yaml --set bully.require_majority=true

# ---- The idle time before and between faults goes ----
cat >s.yaml <<END
algorithm: lease
failure_timeout: 20s
cluster: {nodes: 3}
duration: 3h
workload: {interval: 0s}
faults: [{at: 1h, for: 40s, crash: leader}, {at: 2h, for: 40s, crash: leader}]
END
shrinks 'leader_changes > 1' 13 200
inside small.yaml says 'failure_timeout: 20s'

# ---- An empty run has too few failovers, too. So the fix must still pass the ticket ----
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 20s' 'faults: [{at: 5s, isolate: leader, direction: in}]' \
    'expect: [leader_changes >= 1]' >s.yaml
ends_with 0 shrink s.yaml -o small.yaml --quiet
ends_with 1 run small.yaml
ends_with 0 run small.yaml --set raft.check_quorum=true
shrinks 'elections == 0' 12 20
ends_with 1 run small.yaml --set raft.check_quorum=true
# With --twin, or with a condition that an empty run does not meet, the time can go.
ends_with 0 shrink s.yaml -o small.yaml --quiet --twin raft.check_quorum=true
inside small.yaml omits 'duration: 20s'
ends_with 0 run small.yaml --set raft.check_quorum=true
shrinks 'elections == 0 and downtime.max > 3s' 12 10

# ---- If a fault causes a shortage, the other faults go, and the time stays ----
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 20s' \
    'faults: [{at: 2s, for: 1s, duplicate: 1%}, {at: 5s, for: 12s, crash: all}]' >s.yaml
shrinks 'messages < 1000' 12 20
inside small.yaml says 'duration: 20s' crash
inside small.yaml omits duplicate

# ---- A ticket about the start has no later fault, and lasts until the first leader ----
shrinks 'startup_time > 100ms' 12 1
inside small.yaml omits crash
ends_with 0 run small.yaml --set 'expect=[availability > 0%]'

# ---- A comma in a value is quoted, because it ends the value for other YAML tools ----
cat >s.yaml <<END
algorithm: raft
cluster: {nodes: 3}
duration: 30s
network: {latency: uniform(1ms, 2ms)}
faults: [{at: 5s, for: 20s, latency: uniform(400ms, 500ms)}]
END
shrinks 'storms > 0' 12 30
inside small.yaml matches 'latency: "uniform\('
inside small.yaml omits ' uniform\('

# ---- Standard output has only the scenario, and the findings go to standard error ----
ends_with 0 shrink s.yaml --for 'storms > 0'
sed '$d' small.yaml | cmp - out || fail 'standard output differs from the file by more than its seal'
inside err says 'Cause in the small scenario'
