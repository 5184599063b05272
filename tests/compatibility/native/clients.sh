#!/usr/bin/env bash
# The lines of a client become metrics, harms and a broken promise, and a client that checked nothing does not pass.
source "$(dirname "$0")/library"

# The client prints $1, and $2 after SIGTERM. `wait` lets the signal through at once.
has_client() { # BEFORE AFTER [LINE…]
    printf '%s\n' "back() { $2; exit; }" 'trap back TERM' "$1" 'sleep 1000 & wait' >client.sh
    serves "[sh, -c, 'echo I lead; exec sleep 1000']" 'client: {command: "sh ${here}/client.sh"}' "${@:3}"
}
declare_writes_survive() { sed -i 's/^invariants: .*/invariants: [writes_survive]/' trial.yaml; }
checks() { in_full "$1" "$2" settles.yaml --program trial.yaml --program-timeout 120s "${@:3}"; } # STATUS COMMAND [OPTION…]
sed 's/settle: 0s/settle: 20s/' one.yaml >settles.yaml && echo 'expect: [elections < 99]' >>settles.yaml
writes='sleep 1; echo tried 1; echo acknowledged 1 by 10.0.0.1:80 in term 7; echo tried 2; echo tried 3; echo found 3 servers
    sleep 2; echo tried 4; echo acknowledged 4; echo acknowledged 3'

# A write without an answer may or may not survive. One with a late answer must.
has_client "$writes" 'echo found 4; echo found 1; echo found 3; echo done'
declare_writes_survive
checks 0 run --set 'expect=[lost_writes == 0, acknowledged_writes == 3, unread_writes == 0, client_availability == 50%]'
says 'The client found all 3 acknowledged writes.'
has_client "$writes" 'echo found 2; echo found 4; echo done'
declare_writes_survive
checks 1 run --db lost.db
matches '^WARN  The cluster lost 2 of 3 acknowledged writes' 'writes_survive'
[ "$(sqlite3 lost.db "SELECT value FROM metric WHERE name = 'lost_writes'")" = 2.0 ] || fail 'the database lacks the loss'
checks 0 why
says 'n1 acknowledged write 1 in term 7, the first of the lost writes.' \
    'The cluster acknowledged write 3, the last of them. At that time, n1 led.'

# What was not checked fails, and has no lost_writes.
is_untested() { # BEFORE AFTER TEXT [OPTION…]
    has_client "$1" "$2"
    declare_writes_survive
    checks 1 run "${@:4}"
    grep -m 1 ^WARN out | grep -qF "$3" || fail "the first warning lacks: $3"
    ! grep -q '^ *lost_writes\|writes_survive' out || fail 'a client that did not finish has lost writes'
}
is_untested "$writes" 'echo found 1; sleep 1000' 'The healed cluster could not be read: in 10 s, the client found 1 of 3' --db unread.db
[ "$(sqlite3 unread.db "SELECT count(*) FROM harm WHERE detail = 'unreadable'")" = 1 ] || fail 'the database lacks the harm'
is_untested "$writes" 'echo "found b<1>"; echo found 3; echo found 4; echo done' '`found` lines have the wrong form'
says 'a line of the client: `found b<1>`'
is_untested 'echo tried 1' 'echo done' 'the client tried 1 write, and none was acknowledged'
has_client "$writes" 'echo found 1; echo my last words'
checks 1 run
says 'No loss was tested, because the client ended at 20.000 s without `done`' 'my last words'
is_untested "$writes" 'echo done' 'the client reads back only during `settle`' --set settle=0s
checks 0 check --set settle=0s
says 'the client never reads its writes back'
grep -v settle one.yaml >default.yaml
has_client "$writes" 'echo found 1; echo found 3; echo found 4; echo done'
ends_with 0 run default.yaml --program trial.yaml --program-timeout 120s --json
is metrics.unread_writes 0 && is metrics.lost_writes 0
is_untested "$writes" 'sleep 9.5; echo found 1; sleep 1000' 'The client was still reading'
is_untested "$writes" 'echo tried 5; echo tried 6; sleep 1000' 'went on writing after SIGTERM'
checks 1 sweep --seeds 1..2 --db sweep.db
says 'The client did not read all of its writes back in 2 of 2 runs'
checks 1 sweep --seeds 1..2 --db sweep.db --resume
says 'The client did not read all of its writes back in 2 of 2 runs'

# Faults must meet a write. These are acknowledged at about 1 s and 3 s, and a timeout is 1 s.
has_client "$writes" 'echo found 3 values; echo found 1; echo found 3; echo found 4; echo done'
checks 0 run --set 'faults=[{at: 3500ms, for: 1s, crash: n1}, {at: 8s, for: 1s, crash: n1}]'
checks 1 run --set 'faults=[{at: 4500ms, for: 1s, crash: n1}]'
says 'The crash at 4.5 s tested no loss'
checks 1 run --set 'steps=[wait: leaders == 1, crash: n1, restart: n1, wait: leaders == 1]'
says 'The crash of `steps.1` tested no loss'

# A leader without a majority commits nothing. So the logs of two leaders alone prove no second writer.
has_client "$writes" 'echo found 1; echo found 3; echo found 4; echo done'
declare_writes_survive
sed -i '/^needs:/d; s/^logs: ./&steps_down: resigns, /' trial.yaml
apart=(--set settle=0s --set cluster.nodes=3 --set 'faults=[{at: 0s, partition: [[n1], [n2], [n3]]}]' --set 'expect=[effective_split_brain_time < 1s]')
checks 1 run "${apart[@]}" && matches '^PASS +effective_split_brain_time'
echo 'needs: nobody' >>trial.yaml
checks 1 run "${apart[@]}" && matches '^FAIL +effective_split_brain_time'

# A line that we misread could hide a loss.
is_wrong() { has_client "$1" "$2" && checks 1 run && says "$3"; } # BEFORE AFTER TEXT
is_wrong 'echo acknowledged 1' : 'printed `acknowledged 1`, but it has not tried this write'
is_wrong 'echo tried 1; echo acknowledged 1 by n2' : '`by` needs the name or the address of a node'
is_wrong 'echo tried 1; echo acknowledged 1 today' : 'the form is'
is_wrong 'echo tried 2; echo tried 1' : 'must rise'
is_wrong 'echo tried 1; echo found 1' : 'only after SIGTERM'
is_wrong "$writes" 'echo found 1; echo acknowledged 2' 'it has begun to read back'
serves 'sleep 1'
declare_writes_survive
checks 2 check
says 'trial.yaml:4:13: the invariant writes_survive needs a `client`'

# ---- Joining ----
serves 'sh start.sh' 'files: {start.sh: "echo joins ${index} $(cat kept); echo changed >kept; sync; sleep 1000"}' \
    'first_files: {kept: first}' 'start_at: 2s' 'start_spread: 0s' \
    "overrides: {n1: {command: [sh, -c, 'echo I lead; sleep 1000'], start_at: 0s}}"
tries 0 --set cluster.nodes=2 --set 'faults=[{at: 4s, for: 1s, crash: n2}, {at: 7s, for: 1s, crash: n2}, {at: 7500ms, wipe: n2}]'
matches '^0\.0+ n1 prints I lead' '^2\.0[0-9]+ n2 prints joins 1 first' '^5\.0[0-9]+ n2 prints joins 1 changed' \
    '^7\.5[0-9]+ n2 prints joins 1 first'
refuses_server() { serves 'sleep 1' "${@:2}" && tries 2 && says "$1"; } # TEXT LINE…
refuses_server 'trial.yaml:6:13: expected a node such as n1, but found `leader`' 'overrides: {leader: {}}'
refuses_server 'this file has no `service`' 'overrides: {s1: {}}'
refuses_server 'unknown key `comand`' 'overrides: {n1: {comand: x}}'
refuses_server '`a` is also under `files`' 'files: {a: b}' 'first_files: {a: c}'

# ---- No fault stops the client, or cuts it off ----
serves 'python3 ${here}/notebook.py serve' 'client: {command: "python3 ${here}/notebook.py write n1"}' \
    'overrides: {n2: {command: sleep 1000}}'
declare_writes_survive
checks 0 run --set cluster.nodes=2 --set 'expect=[client_availability > 90%, lost_writes == 0]' \
    --set 'faults=[{at: 1s, for: 2s, isolate: n1}, {at: 3s, for: 3s, partition: [[n1], [n2]]}, {at: 6s, block: {from: all, to: n1}}]'
checks 0 why --set cluster.nodes=2 --set 'faults=[{at: 2s, for: 1s, pause: n2}, {at: 5s, for: 1s, kill: n1}]'
says 'The client does not say which node did. At that time, n1 led.' '`faults.1`: the process of n1 is killed' 'n1 won election 2' \
    'without `faults.1`, this loss does not happen'
echo 'clients find what is lost'
