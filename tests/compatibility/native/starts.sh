#!/usr/bin/env bash
# A command starts no process that it does not need.
source "$(dirname "$0")/library"

# This copy of Conclave has a launcher that logs each start: the number of Conclave's children, and whether a shell has set PWD.
real=$(dirname "$(realpath "$conclave")")/native
[ -d "$real" ] || skip 'the launcher is not beside the program'
mkdir -p copy/native
cp "$conclave" "$real/conclave-native.so" copy
mv copy/conclave-native.so copy/native
cat >copy/native/conclave-launch <<END
#!/bin/sh
echo \$(cat /proc/\$PPID/task/*/children | wc -w) \$(grep -zc ^PWD= /proc/\$\$/environ) >>"$work/starts"
exec "$real/conclave-launch" "\$@"
END
chmod +x copy/native/conclave-launch
counts() { # ARGUMENT…
    : >starts
    env -u PWD copy/conclave "$@" --program trial.yaml --program-timeout 120s >out 2>err || fail "conclave $1 has failed"
}

# ---- One trial of the launcher serves all parts, and no shell starts or guards a node ----
serves "[sh, -c, 'echo I lead; sleep 99']" 'overrides: {n1: {start_at: 1s}, n2: {start_at: 2s}}'
counts run one.yaml
[ "$(paste -sd, starts)" = '1 0,1 0,1 0' ] || fail 'expected a trial, the run and its repetition, each without a shell' starts

# ---- Later passes over a confirmed run take its answers. One that differs starts its own nodes ----
# n1 loses unsynced bytes in its crash, and the client loses its write.
echo '[ -e log ] || head -c 99999 /dev/zero >log; echo I lead; while sleep 1; do :; done' >node.sh
echo "trap 'echo done; exit' TERM; echo tried 1; sleep 1; echo acknowledged 1; sleep 99 & wait" >client.sh
serves 'sh ${here}/node.sh' 'client: {command: "sh ${here}/client.sh"}'
sed -i 's/^invariants: .*/invariants: [writes_survive]/' trial.yaml
sed 's/settle: 0s/settle: 2s/; $a faults: [{at: 2s, for: 1s, crash: n1}]' one.yaml >crash.yaml
counts why crash.yaml
matches 'n1 lost [0-9]+ of [0-9]+ unsynced writes' 'such losses without its faults'
[ "$(wc -l <starts)" = 9 ] || fail 'expected a trial, 3 boots for the run, 3 for its repetition, and 2 without the fault' starts

serves 'sh ${here}/node.sh'
hash_of() { sqlite3 "$1" 'SELECT trace_hash FROM run ORDER BY id DESC LIMIT 1'; }
counts sweep crash.yaml --seeds 1..1 --jobs 1 --vary duration=5s,4s,8s --db all.db
[ "$(wc -l <starts)" = 7 ] || fail 'expected a trial, and two boots for each of 5s, its repetition, and 8s' starts
counts sweep crash.yaml --seeds 1..1 --jobs 1 --set duration=8s --db alone.db
[ "$(hash_of all.db)" = "$(hash_of alone.db)" ] || fail 'a run differs if it begins with the answers of another one'
echo 'no start is wasted'
