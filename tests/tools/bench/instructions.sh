#!/usr/bin/env bash
# instructions.sh CONCLAVE [--demo] [--write] : counts the instructions of short runs and the events of two searches,
# and compares them with instructions.txt. CONCLAVE is the fastest build (./bootstrap build), in a folder with the tests.
# Fails if a count is more than 3 % higher. A count that is 3 % lower is reported, so that the file can follow.
# --demo: CONCLAVE is the build of the demo. Compares its instructions per event with instructions_demo.txt.
# --write: writes the file instead. Instructions do not depend on the load of the machine, but on the compiler and the
# C library. So the comparison is only for those of CI; elsewhere it is skipped.
source "$(dirname "$0")/../../library"
export LC_ALL=C
expected=$root/tests/tools/bench/instructions.txt
tolerance=3 # percent
is_demo=false
writes=false
for option in "${@:2}"; do
    case $option in
        --demo) is_demo=true expected=$root/tests/tools/bench/instructions_demo.txt ;;
        --write) writes=true ;;
        *) fail "instructions: unknown option $option; the options are --demo and --write" ;;
    esac
done

[ -s "$expected" ] || $writes || fail "instructions: $expected is missing or empty; write it with --write"
(source "$root/cmake/commands/library" && has_tested_compiler) || skip "the baseline is for gcc 16 on Debian 12 and x86-64"
command -v valgrind >/dev/null || skip "valgrind is not installed"

cd "$work"
cat >crashes.yaml <<'YAML'
cluster: {nodes: 5}
algorithm: raft
network: {latency: "uniform(1ms, 5ms)", loss: 0.5%}
faults: [{every: 1s, for: 300ms, crash: leader}]
YAML
cat >heartbeats.yaml <<'YAML'
cluster: {nodes: 5}
algorithm: raft
raft: {heartbeat_interval: 50ms}
network: {latency: "uniform(1ms, 5ms)"}
YAML
cat >large.yaml <<'YAML'
cluster: {nodes: 1000}
algorithm: raft
raft: {heartbeat_interval: 1s, election_timeout: 10s..60s}
network: {latency: "uniform(1ms, 5ms)"}
YAML
cat >system.yaml <<'YAML'
cluster: {nodes: 3}
system: etcd
network: {latency: 200us..500us}
disk: {sync: 2ms}
workload: {interval: 100ms}
YAML
sed -n '/^```yaml regions.yaml$/,/^```$/{/^```/!p}' "$root/analysis/manual/tune.md" >regions.yaml

# name : arguments of the program
runs=(
    "raft-crashes:run crashes.yaml --set duration=200s --quiet"
    "raft-heartbeats:run heartbeats.yaml --set duration=200s --quiet"
    "kraft-crashes:run crashes.yaml --set algorithm=kraft --set duration=200s --quiet"
    "mongodb-crashes:run crashes.yaml --set algorithm=mongodb --set duration=200s --quiet"
    "bully-crashes:run crashes.yaml --set algorithm=bully --set duration=200s --quiet"
    "lease-crashes:run crashes.yaml --set algorithm=lease --set duration=2000s --quiet"
    "lock-crashes:run crashes.yaml --set algorithm=lock --set failure_timeout=300ms --set duration=200s --quiet"
    "storm:run mongodb-micro-partitions --variant plain --set duration=3h --quiet"
    "large-cluster:run large.yaml --set duration=40s --quiet"
    "system-etcd:run system.yaml --set system=etcd --set duration=200s --quiet"
    "system-kafka:run system.yaml --set system=kafka --set duration=200s --quiet"
    "system-mongodb:run system.yaml --set system=mongodb --set duration=200s --quiet"
    "system-sentinel:run system.yaml --set system=redis_sentinel --set duration=200s --quiet"
    "sweep:sweep crashes.yaml --set duration=20s --seeds 1..30 --vary raft.pre_vote=false,true --jobs 1 --db runs.db --quiet"
    "compare:compare runs.db"
)
searches=(
    "tune-events:tune regions.yaml"
    "why-events:why latency-storm --seed 5"
)
demo_runs=(
    "raft-heartbeats:run heartbeats.yaml --set duration=200s"
    "raft-tcp:run heartbeats.yaml --set duration=200s --set network.transport=tcp"
    "raft-workload:run heartbeats.yaml --set duration=200s --set workload.interval=100ms"
    "raft-loss:run heartbeats.yaml --set duration=200s --set network.latency=1ms --set network.loss=5%"
    "latency-storm:run latency-storm --seed 5"
    "etcd-regions:run regions.yaml"
    "lease-scheduler:run scheduler --set algorithm=lease"
)

capture() { # command…
    "$@" >out 2>err || [ $? -eq 1 ] || fail "instructions: this command failed: $*" # 1: an expectation failed
}

callgrind() { # options for valgrind, then the command
    capture valgrind --tool=callgrind --callgrind-out-file=/dev/null "$@"
    count=$(sed -n 's/.*Collected : *//p' err)
}

# Each of these three takes the arguments of the program, and sets $count.
instructions() { callgrind "$conclave" "$@"; }

instructions_per_event() {
    callgrind --toggle-collect=worker_run "$conclave" "$@" --json
    count=$((count / $(json events)))
}

# On more cores, threads would run a varying number of seeds ahead.
events() {
    local core
    core=$(awk '$1 == "Cpus_allowed_list:" { print $2 + 0 }' /proc/self/status)
    capture taskset -c "$core" "${conclave}_counting" "$@"
    count=$(awk '$1 == "counted" { sum += $2 } END { printf "%d", sum }' err)
}

count_each() { # what to count, then the runs
    local run arguments count
    for run in "${@:2}"; do
        read -r -a arguments <<<"${run#*:}"
        "$1" "${arguments[@]}"
        [ "${count:-0}" -gt 0 ] || fail "instructions: ${run%%:*} has no count"
        printf '%s %s\n' "${run%%:*}" "$count"
    done >>counts.txt
}

if $is_demo; then
    title="Instructions per event in the build of the demo"
    count_each instructions_per_event "${demo_runs[@]}"
else
    title="Instructions of short runs, and events of searches"
    cmake --build "${conclave%/*}" --target conclave_counting >out 2>err || fail "cannot build conclave_counting"
    count_each instructions "${runs[@]}"
    count_each events "${searches[@]}"
fi

if $writes; then
    {
        echo "# $title. Written by: ./bootstrap instructions ${*:2}"
        cat counts.txt
    } >"$expected"
    echo "written: $expected"
    exit 0
fi
awk -v tolerance=$tolerance '
    /^#/ { next }
    NR == FNR { before[$1] = $2; next }
    !($1 in before) { printf "%-18s %13d  missing in the baseline\n", $1, $2; failed = 1; next }
    {
        change = ($2 / before[$1] - 1) * 100
        verdict = change > tolerance ? "TOO MANY" : change < -tolerance ? "fewer: write the file again" : ""
        failed = failed || change > tolerance
        printf "%-18s %13d  %+5.1f %%  %s\n", $1, $2, change, verdict
    }
    END { exit failed }' "$expected" counts.txt || {
    echo "The program does more work than before. If that is wanted, write the file again with --write, and"
    echo "say why in the commit."
    exit 1
}
