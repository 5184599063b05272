#!/usr/bin/env bash
# instructions.sh CONCLAVE [--write] : counts the instructions of short runs, and compares them with instructions.txt.
# Fails if a count is more than 3 % higher. A count that is 3 % lower is reported, so that the file can follow.
# --write: writes the file instead. Instructions do not depend on the load of the machine, but on the compiler. So
# the comparison is only for the speed build (./bootstrap build) with Debian 12's gcc on x86-64; elsewhere it is skipped.
source "$(dirname "$0")/../library"
export LC_ALL=C
expected=$root/tests/bench/instructions.txt
tolerance=3 # percent

[ -s "$expected" ] || [ "${2:-}" = --write ] || fail "instructions: $expected is missing or empty; write it with --write"
[ "$(uname -m)" = x86_64 ] || skip "this machine is no x86-64"
cc --version 2>/dev/null | head -1 | grep -q 'Debian 12\.' || skip "the compiler is not Debian 12's gcc"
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

# name : arguments of the program
runs=(
    "raft-crashes:run crashes.yaml --set duration=200s --quiet"
    "raft-heartbeats:run heartbeats.yaml --set duration=200s --quiet"
    "kraft-crashes:run crashes.yaml --set algorithm=kraft --set duration=200s --quiet"
    "mongodb-crashes:run crashes.yaml --set algorithm=mongodb --set duration=200s --quiet"
    "bully-crashes:run crashes.yaml --set algorithm=bully --set duration=200s --quiet"
    "lease-crashes:run crashes.yaml --set algorithm=lease --set duration=2000s --quiet"
    "storm:run mongodb-micro-partitions --variant plain --set duration=3h --quiet"
    "large-cluster:run large.yaml --set duration=40s --quiet"
    "system-etcd:run system.yaml --set system=etcd --set duration=200s --quiet"
    "system-kafka:run system.yaml --set system=kafka --set duration=200s --quiet"
    "system-mongodb:run system.yaml --set system=mongodb --set duration=200s --quiet"
    "system-sentinel:run system.yaml --set system=redis_sentinel --set duration=200s --quiet"
    "sweep:sweep crashes.yaml --set duration=20s --seeds 1..30 --vary raft.pre_vote=false,true --jobs 1 --db runs.db --quiet"
    "compare:compare runs.db"
)

for run in "${runs[@]}"; do
    read -r -a arguments <<<"${run#*:}"
    status=0
    valgrind --tool=callgrind --callgrind-out-file=/dev/null "$conclave" "${arguments[@]}" >out.txt 2>log.txt || status=$?
    count=$(sed -n 's/.*Collected : *//p' log.txt)
    if [ "$status" -gt 1 ] || [ -z "$count" ]; then # 1: an expectation of the scenario failed
        echo "instructions: ${run%%:*} ended with status $status:" >&2
        cat log.txt >&2
        exit 1
    fi
    printf '%s %s\n' "${run%%:*}" "$count"
done >counts.txt

if [ "${2:-}" = --write ]; then
    {
        echo "# Instructions of short runs. Written by: bash tests/bench/instructions.sh build/conclave --write"
        cat counts.txt
    } >"$expected"
    echo "written: $expected"
    exit 0
fi
awk -v tolerance=$tolerance '
    /^#/ { next }
    NR == FNR { before[$1] = $2; next }
    !($1 in before) { printf "%-18s %13d  missing in instructions.txt\n", $1, $2; failed = 1; next }
    {
        change = ($2 / before[$1] - 1) * 100
        verdict = change > tolerance ? "TOO MANY" : change < -tolerance ? "fewer: write the file again" : ""
        failed = failed || change > tolerance
        printf "%-18s %13d  %+5.1f %%  %s\n", $1, $2, change, verdict
    }
    END { exit failed }' "$expected" counts.txt || {
    echo "The program needs more instructions than before. If that is wanted, write the file again with --write, and"
    echo "say why in the commit."
    exit 1
}
