#!/usr/bin/env bash
# warned_metrics.sh CONCLAVE: an expectation fails for the events that `run` warns of.
source "$(dirname "$0")/../../library"
cd "$work"

# ---- Flapping ----
cat >flaps.yaml <<'END'
algorithm: raft
raft: {election_timeout: 150ms..300ms}
cluster: {nodes: 3}
duration: 35m
faults: [{every: 169s, for: 2s, isolate: leader}]
expect: [storms == 0, flapping == 0]
END
for timeout in 150ms..300ms 600ms..800ms; do
    ends_with 1 run flaps.yaml --set raft.election_timeout=$timeout --json
    is metrics.storms 0 && is metrics.flapping 12
done
ends_with 0 run flaps.yaml --set 'expect=[]' && matches '^WARN +flapping '
ends_with 0 run flaps.yaml --set 'faults=[{every: 169s, for: 2s, crash: leader}]'
ends_with 0 run flaps.yaml --set duration=20m
ends_with 0 run flaps.yaml --set duration=2h --set faults.0.every=10m

# Earlier runs lack the metric, which is not 0.
cp "$root/tests/data/databases/0.14.0/sweep.db" old.db
ends_with 0,1 compare old.db --metric flapping --json
holds "json_type(j, '\$[0].variants[0].estimate') = 'null'"

# ---- Staying down ----
cat >down.yaml <<'END'
algorithm: raft
cluster: {nodes: 3}
duration: 10s
faults: [{at: 2s, for: 1s, crash: follower}, {at: 5s, crash: [n1, n2]}]
expect: [stays_down == 0]
END
ends_with 0 run down.yaml --set 'expect=[]' && matches '^WARN +stays_down '
ends_with 1 run down.yaml --db down.db --json && is metrics.stays_down 1 && is 'expectations[0].outcome' failed
ends_with 0 replay down.db 1
ends_with 0 run down.yaml --set 'expect=[stays_down == 1]' --runs 3
ends_with 0 hunt down.yaml --for 'stays_down > 0' --runs 3
ends_with 0 shrink down.yaml --for 'stays_down > 0' --quiet && omits 'crash: follower'
ends_with 0 shrink down.yaml --quiet && omits 'crash: follower'
for recovers in '{at: 5s, crash: leader}' '{at: 9990ms, crash: leader}' '{every: 9990ms, crash: leader}' '{at: 5s, for: 8s, crash: all}'; do
    ends_with 0 run down.yaml --set "faults=[$recovers]" --json && is metrics.stays_down 0
done
ends_with 0,1 compare old.db --metric stays_down --json
holds "json_type(j, '\$[0].variants[0].estimate') = 'null'"

# ---- Double grants ----
cat >lock.yaml <<'END'
algorithm: raft
failure_timeout: 2s
cluster: {nodes: 5}
network: {transport: tcp}
duration: 90s
workload: {kind: lock, interval: 100ms, hold: 5s, guard: fencing, new_leader: grants}
faults: [{every: 15s..20s, for: 5s, crash: leader}]
END
ends_with 0 run lock.yaml --runs 5 --set 'expect=[split_brain == 0]'
matches '^WARN +double_grants ' && says 'double_grants == 0' && omits '^WARN +split_brain'
ends_with 0 sweep lock.yaml --runs 5 --db allowed.db && says 'add `double_grants == 0`'
for command in run sweep; do
    ends_with 1 $command lock.yaml --runs 5 --set 'expect=[double_grants == 0]' --db $command.db
    omits 'add `double_grants == 0`'
done
ends_with 0 run lock.yaml --runs 5 --set workload.new_leader=waits && omits double_grants
ends_with 0 sweep lock.yaml --vary workload.new_leader=waits,grants --runs 40 --json
is choice workload.new_leader=waits
