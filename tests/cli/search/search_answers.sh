#!/usr/bin/env bash
# search_answers.sh CONCLAVE: `hunt` and `threshold` search what was asked, and claim no more than they saw.
source "$(dirname "$0")/../../library"
cd "$work"

# scenario FILE LINE…: three Raft nodes, and these lines.
scenario() { printf '%s\n' 'duration: 10s' 'cluster: {nodes: 3}' 'algorithm: raft' "${@:2}" >"$1"; }
scenario calm.yaml

scenario crash.yaml 'faults: [{at: 2s, crash: leader}]'
ends_with 0 hunt crash.yaml --for 'elections == 0' --runs 3 --max-events 100 --json
holds "j ->> 'command' LIKE '% --max-events 100'"

# An open outage could still match, so it gives no bound.
scenario down.yaml 'faults: [{at: 2s, crash: all}]'
ends_with 1 hunt down.yaml --for 'downtime.max > 10s' --runs 20 --json
holds "j ->> 'match_bound' = 1"
ends_with 1 hunt crash.yaml --for 'downtime.max > 10s' --runs 20 --json
holds "j ->> 'match_bound' < 0.15"

scenario s.yaml 'failure_timeout: 1500ms'
ends_with 1 hunt s.yaml --set raft.heartbeat_interval=2s --for 'elections > 9' --runs 2
matches 'warning: with a heartbeat every 2s'
ends_with 1 threshold s.yaml --vary raft.heartbeat_interval=20ms..2s --for 'elections > 9' --runs 2
matches 'warning: with a heartbeat every 2s'

threshold() { ends_with 0,1 threshold calm.yaml --for 'elections > 0' --runs 4 "$@"; }
threshold --set network.latency=1ms..10ms --vary network.latency=1ms..50ms
says 50ms..500ms
threshold --vary cluster.overrides.n1.raft.election_timeout=200ms..400ms
says 400ms..800ms
threshold --vary network.loss=0%..100%
mv out percentages
threshold --vary network.loss=0..1
cmp out percentages || fail "0..1 is not 0%..100%"

ends_with 3 hunt calm.yaml --for 'elections > 0' --max-memory 1K
says --max-memory
ends_with 3 sweep calm.yaml --runs 2 --max-memory 1K --db s.db
says --max-memory
