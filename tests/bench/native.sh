#!/usr/bin/env bash
# native.sh CONCLAVE NAME…: simulated seconds per processor second of these examples of analysis/program/servers, for Conclave and
# the programs together, with all their starts. It fails below 175 for bully, and below 59 for sentinel.
# The file `library` scales both bounds to the machine.
names=("${@:2}")
source "$(dirname "$0")/../native/library"
source "$root/tests/bench/library"
TIMEFORMAT='%U %S'
declare -A least=([bully]=175 [sentinel]=59)
seeds=${SEEDS:-3} status=0

for name in "${names[@]}"; do
    needs_example "$name"
    { time ends_with 0 sweep crash.yaml --program "$name.yaml" --program-timeout 300s --set duration=90s --seeds "1..$seeds" \
        --jobs 1 --db "$name.db" 2>&3; } 3>&2 2>took
    # Conclave runs the first seed twice.
    awk -v name="$name" -v seconds=$((90 * (seeds + 1))) -v bound="${least[$name]:-0}" -v machine="$(machine_speed)" '{
        least = int(bound * machine)
        speed = seconds / ($1 + $2)
        printf "%s: %d times real time%s\n", name, speed, speed < least ? ", which is less than " least : ""
        exit speed < least }' took || status=1
done
exit $status
