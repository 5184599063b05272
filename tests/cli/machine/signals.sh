#!/usr/bin/env bash
# signals.sh CONCLAVE: sends SIGTERM or SIGKILL to commands at many moments. After that, a database
# must be sound and hold only whole runs. A page, picture or scenario must be complete or missing.
# No command may wait for the end of a long run.
source "$(dirname "$0")/../../library"
cd "$root"
storm=(scenarios/mongodb-micro-partitions.yaml --variant plain --set duration=30m --set expect=[])
moments=(0.002 0.005 0.01 0.02 0.03 0.05 0.08 0.12 0.2 0.3)
ended=0 stopped=0

# after SIGNAL SECONDS COMMAND…: sends the signal after this time, if the command still runs.
after() {
    local signal=$1 seconds=$2 status=0
    shift 2
    { timeout --signal="$signal" "$seconds" "$@" >"$work/out" 2>&1; } 2>>"$work/shell" || status=$?
    case $status in
        0 | 1) ended=$((ended + 1)) ;;
        124 | 137) stopped=$((stopped + 1)) ;;
        *) echo "status $status: $*"; cat "$work/out"; exit 1 ;;
    esac
}

# The locks of a killed process can last for a moment.
ask() { sqlite3 -cmd '.timeout 20000' "$@"; }
runs_of() { ask "$1" 'SELECT count(*) FROM run'; }

# sound DB WHERE: each stored run must have all its metrics and its outcome.
sound() {
    [ -e "$1" ] || return 0
    local of answer
    answer=$(ask "$1" "PRAGMA integrity_check; SELECT count(DISTINCT n) FROM (SELECT count(*) AS n FROM metric GROUP BY run_id);
        SELECT count(*) FROM run WHERE outcome IS NULL OR id NOT IN (SELECT run_id FROM metric)" 2>&1 | tr '\n' ' ') || true
    of=${answer% }
    case $of in
        "ok 0 0" | "ok 1 0" | *"no such table"*) ;;
        *) echo "$1: $of after: $2"; exit 1 ;;
    esac
}

"$conclave" sweep "${storm[@]}" --seeds 1..40 --db "$work/whole.db" --quiet 2>"$work/out"
"$conclave" report "$work/whole.db" -o "$work/whole.html"
"$conclave" plot "$work/whole.db" --kind downtime -o "$work/whole.svg"
"$conclave" timeline quickstart -o "$work/timeline.svg"
"$conclave" shrink quickstart --for 'elections > 1' -o "$work/whole.yaml" --quiet
for signal in TERM KILL; do
    for moment in "${moments[@]}"; do
        rm -f "$work"/part.* "$work"/other.*
        after $signal "$moment" "$conclave" run "${storm[@]}" --db "$work/part.db"
        sound "$work/part.db" "run, $signal at $moment"
        after $signal "$moment" "$conclave" sweep "${storm[@]}" --seeds 1..200 --db "$work/other.db"
        sound "$work/other.db" "sweep, $signal at $moment"
        after $signal "$moment" "$conclave" merge "$work/part.merged.db" "$work/whole.db"
        sound "$work/part.merged.db" "merge, $signal at $moment"
        after $signal "$moment" "$conclave" report "$work/whole.db" -o "$work/part.html"
        [ ! -e "$work/part.html" ] || cmp "$work/part.html" "$work/whole.html"
        after $signal "$moment" "$conclave" plot "$work/whole.db" --kind downtime -o "$work/part.svg"
        [ ! -e "$work/part.svg" ] || cmp "$work/part.svg" "$work/whole.svg"
        after $signal "$moment" "$conclave" timeline quickstart -o "$work/part.timeline.svg"
        [ ! -e "$work/part.timeline.svg" ] || cmp "$work/part.timeline.svg" "$work/timeline.svg"
        after $signal "$moment" "$conclave" shrink quickstart --for 'elections > 1' -o "$work/part.yaml" --quiet
        # After SIGTERM, it is the best file so far.
        [ ! -e "$work/part.yaml" ] || "$conclave" run "$work/part.yaml" --quiet
        [ ! -e "$work/part.yaml" ] || [ $signal = TERM ] || cmp "$work/part.yaml" "$work/whole.yaml"
        after $signal "$moment" "$conclave" run "${storm[@]}" --trace "$work/part.trace" --quiet
        if [ $signal = TERM ]; then
            after TERM "$moment" "$conclave" merge "$work/part.again.db" "$work/whole.db"
            left=$(find "$work" -name '*.part' -o -name 'part.again.db-journal')
            [ -z "$left" ] || fail "left after TERM at $moment: $left"
            [ ! -e "$work/part.again.db" ] || [ "$(runs_of "$work/part.again.db")" = 40 ] \
                || fail "left a part of a merged database after TERM at $moment"
        else
            rm -f "$work"/*.part
        fi
    done
done

# Ten runs of 20 s, and ten that would take many minutes.
long=(quickstart --set duration=9000d --set expect=[] --max-events 1000000000000)
. tests/cli/machine/computes
ends_soon() {
    local status=0
    "$conclave" "$@" >"$work/out" 2>"$work/log" &
    computes $!
    kill -TERM $!
    timeout 20 tail --pid=$! --sleep-interval=0.02 -f /dev/null || kill -KILL $!
    wait $! 2>>"$work/shell" || status=$?
    [ $status = 143 ] || fail "status $status 20 s after SIGTERM: $*" "$work/log"
}
ends_soon sweep "${long[@]}" --seeds 1..10 --vary duration=20s,9000d --jobs 2 --db "$work/long.db"
said=$(sed -n 's/^interrupted: \([0-9]*\) of 20 runs are stored.*/\1/p' "$work/log")
[ -n "$said" ] && [ "$said" = "$(runs_of "$work/long.db")" ] || fail "said '$said' runs are stored" "$work/log"
[ "$said" -le 10 ] || fail "stored a run that had not ended"
sound "$work/long.db" "a sweep of long runs"
ends_soon run "${long[@]}" --db "$work/none.db"
[ ! -e "$work/none.db" ] || fail "stored a run that had not ended"
if command -v script >"$work/log"; then # on a terminal, a long run shows its progress
    printf -v told '%q ' timeout 20 "$conclave" run "${long[@]}"
    tells() { grep -sq '% simulated, .* left' "$work/terminal"; }
    script --quiet --flush --command "echo \$\$ >'$work/run'; exec $told" "$work/terminal" >"$work/log" &
    for _ in {1..150}; do if tells; then break; fi; sleep 0.1; done
    kill -TERM "$(<"$work/run")"
    wait $!
    tells || fail "a long run tells nothing" "$work/terminal"
fi
ends_soon hunt "${long[@]}" --for 'elections > 9'
ends_soon threshold "${long[@]}" --vary network.loss=0%..60% --for 'elections > 9'
for command in survive tune; do
    ends_soon $command quickstart --set cluster.nodes=199 --set raft.heartbeat_interval=1ms --budget 100d
    grep -qx 'conclave: interrupted' "$work/log" || fail "$command does not say that it was interrupted" "$work/log"
done
[ "$stopped" -gt $((2 * ${#moments[@]})) ] || fail "only $stopped of $((stopped + ended)) commands were stopped: the moments are too late"
echo "$stopped commands stopped, $ended ended before: nothing torn"
