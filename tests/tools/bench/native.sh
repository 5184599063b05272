#!/usr/bin/env bash
# native.sh CONCLAVE NAME…: the speed of these examples of analysis/program/servers, in processor time of Conclave and the
# programs together, with all their starts.
#   - Long runs: simulated seconds per second. It fails below 175 for bully, and below 59 for sentinel. The file `library`
#     scales both bounds to the machine.
#   - Short runs, for these two: runs of chaos.yaml per minute.
# OTHER=PROGRAM also measures another build of Conclave, in $ROUNDS turns with this one, and prints the ratios.
names=("${@:2}")
other=${OTHER:+$(realpath "$OTHER")}
source "$(dirname "$0")/../../compatibility/native/library"
source "$root/tests/tools/bench/library"
TIMEFORMAT='%U %S'
declare -A least=([bully]=175 [sentinel]=59)
seeds=${SEEDS:-3} short_seeds=${SHORT_SEEDS:-10} rounds=${ROUNDS:-1} own=$conclave status=0

# Appends the times of one sweep to the file. Conclave runs the first seed twice.
sweeps() { # PROGRAM FILE ARGUMENT…
    local conclave=$1
    rm -f bench.db
    { time ends_with 0 sweep "${@:3}" --program-timeout 300s --jobs 1 --db bench.db 2>&3; } 3>&2 2>>"$2"
}

# Prints the amount per processor second, and fails below the bound.
measures() { # NAME AMOUNT UNIT BOUND ARGUMENT…
    local round
    : >own.times && : >other.times
    for ((round = 0; round < rounds; round++)); do
        sweeps "$own" own.times "${@:5}" --program "$1.yaml"
        [ -z "$other" ] || sweeps "$other" other.times "${@:5}" --program "$1.yaml"
    done
    awk -v name="$1" -v amount=$(($2 * rounds)) -v unit="$3" -v least="$4" '
        { took[FILENAME] += $1 + $2 }
        END {
            speed = amount / took["own.times"]
            printf "%s: %d %s%s", name, speed, unit, speed < least ? ", which is less than " least : ""
            if ("other.times" in took) printf "; %.2f times the other program", took["other.times"] / took["own.times"]
            print ""
            exit speed < least }' own.times other.times
}

for name in "${names[@]}"; do
    needs_example "$name"
    bound=0
    [ -z "${least[$name]:-}" ] || bound=$(machine_speed | awk -v least="${least[$name]}" '{ print int(least * $1) }')
    measures "$name" $((90 * (seeds + 1))) 'times real time' "$bound" crash.yaml --set duration=90s --seeds "1..$seeds" || status=1
    [ -z "${least[$name]:-}" ] || measures "$name" $((60 * (short_seeds + 1))) 'short runs a minute' 0 chaos.yaml --seeds "1..$short_seeds"
done
exit $status
