#!/usr/bin/env bash
# summary_marks.sh CONCLAVE: the summary marks amounts, says what it has not measured, and is the same in the report.
# shellcheck source=tests/library
source "$(dirname "$0")/../../library"
cd "$work"
run() { # KEYS ARGUMENT…: of three nodes
    echo "{cluster: {nodes: 3}, $1}" >s.yaml
    rm -f s.db
    ends_with 0,1,3 run s.yaml "${@:2}" --json && cp out run.json
    in_full 0,1,3 run s.yaml --db s.db "${@:2}"
}
marks() { inside run.json warns_of "$1"; }
both_say() {
    says "$@"
    ends_with "${reported:-0}" report s.db -o -
    says "$@"
}
raft='algorithm: raft, duration: 60s'

# ---- One ordinary failover is no problem, even in a short run or with rare writes ----
run 'algorithm: raft, duration: 3s, faults: [{at: 1s, crash: leader}]'
marks '' && both_say '% (including start-up)'
says '<h3>Common alert rules' '<strong>ALERT' && omits 'class="(alert|problem)"'
run "$raft, phases: fixed, workload: {interval: 10s, guard: auto}, faults: [{at: 19990ms, crash: leader}]"
marks '' && says 'write outage 10 s'
run 'system: keepalived, duration: 60s, network: {latency: 1ms..5ms}, faults: [{at: 20s..22s, crash: leader}]' --runs 20
marks ''

# ---- Outages are long, or add up ----
run "$raft, faults: [{at: 5s, for: 2s, crash: all}]"
marks downtime
run 'algorithm: lease, duration: 3m, faults: [{at: 60s, for: 20s, crash: store}]'
marks downtime
run "$raft, faults: [{every: 10s, for: 100ms, crash: leader}]"
marks ''
run "$raft, faults: [{every: 600ms, for: 100ms, crash: leader}]"
inside run.json is 'summary[#-1].topic' leader_changes && inside run.json is 'summary[#-1].problem_runs' 0 && says 'WARN  downtime'
ends_with 0 tune s.yaml --set cluster.nodes=5 --json
holds "j ->> 'ruling' <> 'keep' AND j ->> '\$.findings[0].harm' = 'outage'"

# ---- A false failover after a one-time stall counts, but gets no warning ----
stall='{at: 10s, for: 1s, pause: leader}'
run "algorithm: raft, duration: 60s, faults: [$stall]"
marks '' && inside run.json is metrics.false_failovers 1
run "algorithm: raft, duration: 60s, faults: [$stall, {at: 30s, for: 2s, isolate: follower}]"
marks leader_changes && says 'WARN  false_failovers  1 replaced' '1 more followed a one-time stall' && both_say 'false failovers: 2'

# ---- The leader flaps from ten replacements of a running leader on, at ten an hour ----
pauses='algorithm: raft, faults: [{every: 8s, for: 1s, pause: leader}]'
run "$pauses, duration: 80s"
marks leader_changes && says 'WARN  false_failovers' && inside run.json is metrics.flapping 0 # nor is the start the tenth round of a storm
run "$pauses, duration: 88s"
marks 'storms leader_changes' && inside run.json holds "j ->> '\$.storms[0].begin_ns' BETWEEN 8e9 AND 9e9" && both_say 'false failovers: 10'
run 'algorithm: lease, duration: 2h, faults: [{every: 10m, for: 25s, pause: leader}]'
marks split_brain && inside run.json is metrics.leader_changes 11
run 'algorithm: bully, duration: 2m, faults: [{every: 8s, for: 300ms, loss: 90%}]'
marks 'split_brain storms leader_changes' && both_say 'false failovers: '
# Takeovers count, too: here the preferred node returns after each crash.
loop='algorithm: bully, faults: [{every: 2s, for: 1s, crash: n3}]'
run "$loop, duration: 20s"
marks ''
run "$loop, duration: 22s"
marks leader_changes && says 'conclave why' && both_say 'flapping: 10'

# ---- Writes ----
loss="$raft, raft: {pre_vote: true}, faults: [{at: 10s, for: 40s, loss: 99%}]"
run "$loss"
both_say 'writes were not measured' 'workload: {interval: 100ms}'
run "$loss, workload: {interval: 100ms, guard: auto}"
marks downtime && says 'write outage' && omits 'not measured'
run "$raft, workload: {interval: 100ms, guard: auto}, faults: [{at: 5s, for: 1s, crash: all}, {at: 20s, crash: all}]" --runs 2
matches 'write outage ≥ 41[.0-9]* s per run' && both_say 'write outage ≥ 41'

# ---- The guard ----
run "$raft, workload: {interval: 100ms}, faults: [{at: 5s, for: 5s, isolate: leader}]"
marks ''
ends_with 0 run s.yaml --set workload.guard=none --json && warns_of 'split_brain lost_writes'
[ "$(grep -c 'no quorum acknowledges' out)" = 1 ] || fail "a written guard gets a hint only for lost writes" out
ends_with 0 run s.yaml --set algorithm=bully --json && is 'summary[0].topic' split_brain && is 'summary[0].problem_runs' 1 && omits 'no quorum acknowledges'
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --seeds 1..2 --db auto.db
[ "$(sqlite3 auto.db "SELECT DISTINCT algorithm FROM run JOIN metric ON run_id = id
    WHERE metric.name = 'split_brain' AND value > 0")" = bully ] || fail "auto is not each algorithm's own guard"

# ---- A run that ended early ----
run "$raft" --max-events 500 --all
matches 'ended early: event_limit, at [0-9.]+ s' && says 'Most frequent messages: '
omits 'availability +[0-9]' 'storms +(none|0)' '^OK'
reported=1 both_say 'availability unknown: the run ended early'

# ---- Steps do not end on a hidden split brain ----
first='algorithm: bully, expect: [split_brain == 0], steps: [{wait: all.leader == leader}'
run "$first, {isolate: leader, as: old}, {wait: leader != old}]"
ends_with 1 run s.yaml --json && warns_of split_brain
ends_with 1 run s.yaml --set settle=5s --json && warns_of split_brain
ends_with 0 run s.yaml --set algorithm=raft --runs 20
run "$first, {crash: leader, as: old}, {wait: leader != old}, {wait: 1 timeouts}, {end: old}, {wait: leader == old}]"
ends_with 0 run s.yaml --runs 20

# ---- The delay of a late write is no time with two leaders ----
printf '%s\n' 'duration: 5m' 'system: patroni' 'cluster: {nodes: 2}' 'workload: {interval: 200ms}' 'phases: fixed' 'faults:' \
    '  - {at: 60s, for: 45s, pause: leader}' '  - {at: 149s, clock_drift: leader, to: -70%}' \
    '  - {at: 150s, for: 90s, isolate: leader}' >s.yaml
ends_with 0 run s.yaml && says 'late stale writes: 1' ' in 1 period;' && omits 'could commit for'
