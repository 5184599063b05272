#!/usr/bin/env bash
# interrupt.sh CONCLAVE: an interrupted command ends by the signal, so that loops and job scripts stop.
source "$(dirname "$0")/../../library"
cd "$root"
long=(quickstart --set duration=9000d --set expect=[] --max-events 1000000000000)

. tests/cli/machine/computes

ends_by() { # SIGNAL STATUS COMMAND…
    local signal=$1 expected=$2 status=0
    shift 2
    # env gives the command the usual handling of signals, which a shell and nohup change.
    env --default-signal=INT,HUP "$conclave" "$@" >"$work/out" 2>"$work/log" &
    computes $!
    kill -"$signal" $!
    wait $! || status=$?
    [ $status = "$expected" ] || fail "status $status instead of $expected after SIG$signal: $*" "$work/log"
}
ends_by INT 130 sweep "${long[@]}" --seeds 1..10 --vary duration=20s,9000d --jobs 2 --db "$work/a.db"
grep -q '^interrupted: [0-9]* of 20 runs are stored; repeat the command with --resume' "$work/log" \
    || fail "no word about --resume" "$work/log"
ends_by TERM 143 sweep "${long[@]}" --seeds 1..10 --db "$work/b.db"
ends_by HUP 129 hunt "${long[@]}" --for 'elections > 9'
ends_by INT 130 run "${long[@]}"
ends_by INT 130 fuzz --set algorithm=raft --runs 100000000 -o "$work/bug.yaml"
tail -n 1 "$work/out" | grep -q '^Not checked:.* the rest of the random search' || fail "no verdict" "$work/out"

# A shell loop stops after Ctrl-C.
cat >"$work/loop" <<'END'
for i in 1 2 3; do
    echo "sweep $i"
    sh -c 'echo $$ >"$SWEEP"; exec "$@"' - "$@"
done
END
SWEEP=$work/sweep env --default-signal=INT,HUP setsid bash "$work/loop" "$conclave" sweep "${long[@]}" --seeds 1..10 --db "$work/c.db" >"$work/out" 2>"$work/log" &
for _ in {1..1000}; do [ ! -s "$work/sweep" ] || break; sleep 0.02; done
computes "$(<"$work/sweep")"
kill -INT -- -$! || fail "the loop ended by itself" "$work/log"
wait $! || true
[ "$(cat "$work/out")" = "sweep 1" ] || fail "the loop went on" "$work/out"
echo "signals end commands and loops"
