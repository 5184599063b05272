#!/usr/bin/env bash
# sweep.sh CONCLAVE: measures whole sweeps, with faults, checks, and a database.
source "$(dirname "$0")/../../library"
cat > "$work/crashes.yaml" << 'END'
duration: 60s
cluster: {nodes: 5}
algorithm: raft
network: {latency: "uniform(1ms, 5ms)", loss: 0.5%}
faults: [{every: 1s, for: 300ms, crash: leader}]
END

# microseconds COMMAND…: runs a command, and prints how long it took.
microseconds() {
    local begun
    begun=$(date +%s%N)
    "$@"
    echo $((($(date +%s%N) - begun) / 1000))
}
# sweep_on CORES JOBS SEEDS [SCENARIO]: a sweep with a new database. All its threads share the cores,
# also the one that writes the database.
sweep_on() {
    rm -f "$work/$3.db"
    taskset -c "$1" "$conclave" sweep "${4:-$work/crashes.yaml}" --seeds "$3" --jobs "$2" --quiet --db "$work/$3.db" \
        2>> "$work/log"
}
# Two programs that share nothing, each with half of the seeds.
two_processes() {
    sweep_on 0 1 1..1000 &
    sweep_on 1 1 1001..2000
    wait $!
}
least() { if [ "$1" -lt "$2" ]; then echo "$1"; else echo "$2"; fi; }

# Other programs and shared hardware can keep two cores from doing twice the work of one. Two separate processes
# show how much is possible. All three kinds run in turn, and the shortest time of each counts.
one=999999999999 two=$one apart=$one
for _ in 1 2 3 4 5; do
    one=$(least "$one" "$(microseconds sweep_on 0 1 1..2000)")
    apart=$(least "$apart" "$(microseconds two_processes)")
    two=$(least "$two" "$(microseconds sweep_on 0,1 2 1..2000)")
done
elections=$(sqlite3 "$work/1..2000.db" 'SELECT count(*) FROM election')
awk -v e="$elections" -v one="$one" -v two="$two" -v apart="$apart" 'BEGIN {
    printf "a second core: %.2fx for a sweep, %.2fx for two separate processes\n", one / two, one / apart
    printf "2 000 seeds of 60 s, a leader crash each second: %.0f elections/s on one core, %.2fx on two\n",
        e / one * 1e6, 2 * apart / two }'

sed 's/duration: 60s/duration: 1s/; /faults/d' "$work/crashes.yaml" > "$work/short.yaml"
short=999999999999
for _ in 1 2 3; do
    short=$(least "$short" "$(microseconds sweep_on 0 1 1..20000 "$work/short.yaml")")
done
awk -v t="$short" 'BEGIN { printf "one-second runs: %.1f us each, stored\n", t / 20000 }'

# Without --quiet, a sweep also computes its summary.
with_summary() {
    rm -f "$work/summary.db"
    taskset -c 0 "$conclave" sweep "$work/short.yaml" --seeds 1..20000 --jobs 1 --db "$work/summary.db" &>> "$work/log"
}
summed=999999999999
for _ in 1 2 3; do
    summed=$(least "$summed" "$(microseconds with_summary)")
done
awk -v t="$summed" -v quiet="$short" 'BEGIN { printf "the same with the summary: %.1f us each, %.2fx\n", t / 20000, t / quiet }'

# peak SCENARIO ARGUMENTS…: prints the largest memory of a sweep in KiB, as Linux reports it.
peak() {
    "$conclave" sweep "$@" --quiet --db "$work/memory.db" 2> "$work/log" &
    local pid=$! most=0 now
    while now=$(awk '/VmHWM/ {print $2}' "/proc/$pid/status" 2> "$work/log") && [ -n "$now" ]; do
        most=$now
        sleep 0.02
    done
    wait "$pid"
    rm -f "$work/memory.db"
    echo "$most"
}
printf 'memory at most: %s KiB for 2 000 seeds, %s KiB for 200 000\n' \
    "$(peak "$work/short.yaml" --seeds 1..2000 --jobs 2)" "$(peak "$work/short.yaml" --seeds 1..200000 --jobs 2)"
