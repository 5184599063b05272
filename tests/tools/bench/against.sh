#!/usr/bin/env bash
# against.sh NEW OLD : runs both programs in turn, and prints how many times as many events per second NEW handles. Of
# several runs, the fastest counts: other programs on the machine can only slow a run down.
source "$(dirname "$0")/../../library"
export LC_ALL=C
new=$(realpath "$1") old=$(realpath "$2")
cat >"$work/crashes.yaml" <<'YAML'
duration: 20000s
cluster: {nodes: 5}
algorithm: raft
network: {latency: "uniform(1ms, 5ms)", loss: 0.5%}
faults: [{every: 1s, for: 300ms, crash: leader}]
YAML
cat >"$work/heartbeats.yaml" <<'YAML'
duration: 12h
cluster: {nodes: 5}
algorithm: raft
raft: {heartbeat_interval: 50ms}
network: {latency: "uniform(1ms, 5ms)"}
YAML

# Milliseconds of processor time. Linux knows the sum exactly, but guesses how much of it was the program's own.
took() { # program, scenario
    local TIMEFORMAT='%3U %3S'
    { time "$1" run "$work/$2.yaml" --quiet >/dev/null 2>&1; } 2>&1 | awk '{ print 1000 * ($1 + $2) }'
}

events() { "$1" run "$work/$2.yaml" --json | sed -n 's/^  "events": \([0-9]*\),$/\1/p'; }

for scenario in crashes heartbeats; do
    best_new=999999999 best_old=999999999
    for _ in 1 2 3 4 5 6 7; do
        now=$(took "$new" $scenario) before=$(took "$old" $scenario)
        if [ "$now" -lt "$best_new" ]; then best_new=$now; fi
        if [ "$before" -lt "$best_old" ]; then best_old=$before; fi
    done
    awk -v name=$scenario -v now="$best_new" -v before="$best_old" -v events="$(events "$new" $scenario)" \
        -v events_before="$(events "$old" $scenario)" 'BEGIN {
        printf "%s: %.2f times as many events per second (%.1f and %.1f million)\n", name,
            (events / now) / (events_before / before), events / now / 1000, events_before / before / 1000 }'
done
