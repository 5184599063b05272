#!/usr/bin/env bash
# regression_ends.sh CONCLAVE: the end of the runs neither hides a regression nor causes one, and faults that it cuts off get a note.
source "$(dirname "$0")/../../library"
cd "$work"

write() { printf '%s\n' "${@:2}" >"$1"; }
against() { ends_with "$1" compare "$2" --against "$3" --runs "${@:4}" --json; } # STATUS NEW OLD RUNS OPTION…
figure() { # METRIC KEY VALUE
    holds "(SELECT value ->> '$2' FROM json_each(j, '\$.variants[0].figures') WHERE value ->> 'metric' = '$1') IS $3"
}
next_has_split_brain() {
    eval "ends_with 0,1 $(json next | cut -d ' ' -f 2-) --json"
    holds "j ->> '\$.metrics.effective_split_brain_time' > 0"
}

# ---- Safety after the end. The faults recur, because a one-time fault would extend the run. ----
lease=('algorithm: lease' 'cluster: {nodes: 3}' 'duration: 60s')
pause='faults: [{at: 30s..35s, every: 1h, for: 30s, pause: leader}]'
write fenced.yaml "${lease[@]}" "$pause" 'workload: {interval: 1s, guard: fencing}'
write unfenced.yaml "${lease[@]}" "$pause" 'workload: {interval: 1s, guard: none}'
against 1 unfenced.yaml fenced.yaml 20
figure runs_that_turn_unsafe result "'worse'"
figure runs_that_turn_unsafe new 1
next_has_split_brain
against 0 unfenced.yaml unfenced.yaml 20 && figure runs_that_turn_unsafe result "'same'"
against 0 fenced.yaml unfenced.yaml 20
against 0 fenced.yaml fenced.yaml 20 && omits runs_that_turn_unsafe
# A problem that only comes later than before is not new.
write sooner.yaml "${lease[@]}" "${pause/30s..35s/10s..15s}" 'workload: {interval: 1s, guard: none}'
against 0 unfenced.yaml sooner.yaml 20 --metric safety_violations && figure runs_that_turn_unsafe old 1

# ---- Outages at the end ----
write late.yaml 'system: kubernetes' 'cluster: {nodes: 2}' 'duration: 2m' 'faults: [{at: 99s..103s, every: 1h, crash: leader}]'
longer=--set=kubernetes.leader-elect-lease-duration
against 0 late.yaml late.yaml 200 "$longer=16s" --metric downtime.max
figure runs_with_open_outage result "'same'"
holds "j ->> '\$.variants[0].figures[0].new' > 1.2 * (j ->> '\$.variants[0].figures[0].old')"
# Every outage is cut off after the same time, so only its whole length shows the regression.
write cut.yaml 'system: kubernetes' 'cluster: {nodes: 2}' 'duration: 1m' 'faults: [{at: 55s, every: 1h, crash: leader}]'
against 1 cut.yaml cut.yaml 20 "$longer=60s"
figure runs_with_open_outage old 1
figure runs_with_open_outage result "'worse'"
says "Regression: the mean of each run's longest outage went"
# A cluster that stays down has no whole outage.
against 1 late.yaml late.yaml 20 --set 'faults.0.crash=all'
figure runs_with_open_outage result "'worse'"
figure runs_with_open_outage reason NULL
# A longer outage that ends within the run is left to the metrics that the user chose.
write two.yaml 'algorithm: raft' 'failure_timeout: 1s' 'cluster: {nodes: 3}' 'duration: 60s' 'phases: fixed' \
    'faults: [{at: 10s, for: 10s, crash: all}, {at: 58s..59s, every: 1h, crash: leader}]'
against 1 two.yaml two.yaml 100 --set faults.0.for=15s --metric safety_violations
against 1 two.yaml two.yaml 100 --set faults.0.for=15s --metric downtime.max
against 0 late.yaml late.yaml 100 "$longer=30s" --set duration=4m --metric safety_violations
figure runs_with_open_outage new 0

# ---- A regression that buys safety says so ----
write split.yaml 'algorithm: bully' 'cluster: {nodes: 5}' 'duration: 60s' 'bully: {require_majority: false}' \
    'failure_timeout: 2s' 'network: {transport: tcp, latency: 1ms..5ms}' \
    'workload: {interval: 100ms, guard: none}' 'faults: [{at: 10s..15s, for: 20s, isolate: leader}]'
against 1 split.yaml split.yaml 20 --set bully.require_majority=true
holds "j ->> 'verdict' LIKE 'Regression: %, but % split brain fell from 100.00 _ to 0.00 _. Of %'"
against 1 cut.yaml cut.yaml 20 "$longer=60s" && omits 'fell from'

# ---- Notes on cut faults ----
notes() { ends_with 0 check "${@:2}" --strict && says "$1"; }
is_quiet() { ends_with 0 check "$@" --strict && omits 'write `(duration|for: timeouts)'; }
write rejoin.yaml 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 20s' 'faults: [{at: 10s, for: 10s, isolate: follower}]'
notes '`duration: 21s`' rejoin.yaml
is_quiet rejoin.yaml --set duration=21s
is_quiet rejoin.yaml --set settle=5s
is_quiet rejoin.yaml --set 'faults.0={at: 0s, for: 20s, isolate: n1}'
write every.yaml 'system: kubernetes' 'cluster: {nodes: 2}' 'duration: 2m' 'settle: 10s' 'faults: [{every: 110s, for: 30s, pause: leader}]'
notes '`duration: 140s`' every.yaml
is_quiet every.yaml --set duration=140s
is_quiet every.yaml --set faults.0.every=50s
write chaos.yaml 'system: kubernetes' 'cluster: {nodes: 3}' 'duration: 10m' 'chaos: {faults: 20}'
notes '`for: timeouts`' chaos.yaml
is_quiet chaos.yaml --set chaos.for=timeouts
is_quiet chaos.yaml --set chaos.for=any
is_quiet chaos.yaml "$longer=12s"
