#!/usr/bin/env bash
# examples.sh CONCLAVE [NAME…]: each example fails over after a crash. With names, $SEEDS seeds of these examples must also
# give the same runs with one job and with two, and the test prints their speeds.
names=("${@:2}")
source "$(dirname "$0")/library"
TIMEFORMAT='%U %S'
has_program() {
    case $1 in
        syncobj) /usr/bin/python3 -c 'import pysyncobj' ;;
        sentinel) command -v redis-sentinel ;;
        redis-cluster) command -v redis-server ;;
        zookeeper) command -v java && [ -f /usr/share/java/zookeeper.jar ] ;;
    esac >/dev/null 2>&1
}

sweep() { # NAME JOBS
    ends_with 0 sweep crash.yaml --program "$1.yaml" --program-timeout 300s --seeds "1..$seeds" --jobs "$2" --db "$1$2.db"
    sqlite3 "$1$2.db" 'SELECT trace_hash FROM run ORDER BY seed' >"$2.txt"
}

repeats() { # NAME
    local seeds=${SEEDS:-100}
    { time sweep "$1" 1 2>&3; } 3>&2 2>took
    sweep "$1" 2
    [ "$(sort -u 1.txt | wc -l)" = "$seeds" ] || fail "$1 has not made $seeds different runs"
    diff 1.txt 2.txt >out || fail "$1: the same seed gives another run"
    # Conclave runs the first seed twice.
    awk -v name="$1" -v seeds="$seeds" '{ printf "%s: all %d seeds repeat; %d times real time\n", name, seeds, 90 * (seeds + 1) / ($1 + $2) }' took
}

# Each run repeats itself once, so this checks determinism, too.
fails_over() { # NAME
    ends_with 0 run crash.yaml --program "$1.yaml" --program-timeout 300s --set duration=32s --set settle=0s \
        --set faults.0.at=15s --set faults.0.for=15s
    matches '15.000 s  n. stopped leading \(crash\)' '^ +(1[5-9]|2[0-9])\.[0-9]+ s  n. leads'
}

if [ ${#names[@]} -gt 0 ]; then
    for name in "${names[@]}"; do
        has_program "$name" || skip "the program of $name is not installed"
        fails_over "$name"
        repeats "$name"
    done
    exit 0
fi
fails_over bully
if in_ci; then
    has_program sentinel || skip 'redis-sentinel is not installed'
    fails_over sentinel
fi
echo 'the examples fail over'
