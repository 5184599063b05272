#!/usr/bin/env bash
# program_mistakes.sh CONCLAVE: each mistake of a program (--program) gets a clear message.
source "$(dirname "$0")/library"
printf 'duration: 1s\ncluster: {nodes: 3}\nalgorithm: wrong\n' >wrong.yaml

# ---- A wrong first line is a mistake of usage ----
begins() { ends_with 2 list algorithms --program "echo '$1' >&3; read -r end" && says "${@:2}"; }
name='"protocol": 1, "name": "wrong", "invariants": []'
ends_with 2 run wrong.yaml --program ./missing && says 'ended with status 127' ./missing
ends_with 2 run wrong.yaml --program true --program-timeout 0s && says 'a duration above 0'
ends_with 2 run wrong.yaml --program "echo '{$name}'" && says 'end the command with `>&3`'
begins '{"protocol": 2, "new": 1}' '`2` as `protocol`'
begins '{"protocol": 1, "name": "raft", "invariants": []}' 'there already is an algorithm `raft`'
begins '{"protocol": 1, "name": "wrong"}' 'left out `invariants`'
begins '{"protocol": 1, "name": "wrong", "promises": []}' 'unknown key `promises`; write `invariants`'
printf '%s\n' 'name: wrong' 'command: ./server' 'promises: []' 'logs: [leads: I lead]' >server.yaml
ends_with 2 list algorithms --program server.yaml && says 'server.yaml:3:1' 'unknown key `promises`' 'write `invariants`'
begins "{$name, \"invariants\": [\"vote_onse\"]}" 'did you mean `vote_once`?'
begins "{$name, \"patience\": \"timeout\"}" 'as `patience`'
begins "{$name, \"events\": [\"sync\"]}" 'did you mean `synced`?'
begins "{$name, \"needs\": \"store\", \"messages\": [\"StoreReply\"]}" 'a message of Conclave'
begins "{$name, \"messages\": [\"<b>\"]}" 'letters, digits'
begins "{$name, \"messages\": [\"A\"], \"heartbeats\": [\"A\"]}" 'declared `A` twice'
begins "{$name, \"messages\": [$(seq -s, -f '"m%g"' 65)]}" 'at most 64 messages'
begins "{$name, \"options\": {\"wait\": 0.5}}" 'a duration such as'
begins "{$name, \"options\": {\"wait\": \"5 apples\"}}" 'the default of option `wait` is wrong'

# ---- A wrong answer fails the run, and names its seed and event ----
hello="echo '{$name, \"messages\": [\"Ping\"]}' >&3; read -r event"
view='"view": {"role": "follower", "term": 0}'
does() { ends_with 1 run wrong.yaml --seed 7 --program "$hello; $1" && says legal_calls 'seed 7, event' "${@:2}"; }
answers() { printf '%s\n' "$1" >answer && does 'cat answer >&3; read -r end' '"event":"start"' "${@:2}"; }
for line in '' '{"wake": 01}' '{"wake": 1,}' '{"store": "\x"}' '{"store": "\u12"}' '{"store": "a' '{"store": NaN}' '{} {}'; do
    answers "$line" 'not JSON from column'
done
answers "$(printf '[%.0s' {1..70})" 'nested at most 64 deep'
answers $'{}\n{}' 'more than one line'
answers '[]' 'expected an object'
ends_with 2 fuzz --program "$hello; cat answer >&3; read -r end" && says 'ended early' && omits 'had no leader'
answers '{}' 'left out `view`'
answers '{"view": {"role": "Leader", "term": 1}}' 'did you mean `leader`?'
answers '{"view": {"role": "leader", "term": -1}}' '`-1` as `term`'
answers "{$view, \"stor\": 1}" 'did you mean `store`?'
answers "{$view, \"wake\": 0.5}" 'whole nanoseconds'
answers "{$view, \"send\": [{\"to\": \"n4\", \"type\": \"Ping\"}]}" 'from "n1" to "n3"'
answers "{$view, \"send\": [{\"to\": \"n2\", \"type\": \"Pong\"}]}" '"Pong" as `type`'
hello="echo '{$name}' >&3; read -r event" answers "{$view, \"send\": [{\"to\": \"n2\", \"type\": \"ping\"}]}" 'add `messages=["ping"]`'
answers "{$view, \"requests\": [{\"id\": 1, \"op\": \"get\", \"key\": \"a\"}]}" 'lacks "needs": "store"'
asks() { hello="echo '{$name, \"needs\": \"store\"}' >&3; read -r event" answers "{$view, \"requests\": [{\"id\": 1, \"key\": \"a\", $1}]}" "$2"; }
asks '"op": "sett"' 'did you mean `set`?'
asks '"op": "set"' 'left out `value`'
asks '"op": "delete", "expect": 1' 'gave `expect` to `delete`'
asks '"op": "delete_if_equal"' 'either `expect` or `version`'
hello="echo '{$name, \"invariants\": [\"vote_once\"]}' >&3; read -r event" answers '{"view": {"role": "leader"}}' 'vote_once needs terms'
does 'printf "last\033words" >&2; exit 5' 'ended with status 5' 'output | last words'
does 'sleep 60 & exit 6' 'ended with status 6' # its child keeps the pipes open
does 'sleep 60 & exit 0' 'ended with status 0'
does 'sleep 60 & kill -KILL $$' 'ended by signal 9'
ends_with 2 run wrong.yaml --program 'sleep 60 & exit 6' && says 'ended with status 6'
does 'kill -KILL $$' 'ended by signal 9'
does 'head -c 17000000 /dev/zero >&3' 'at most 16 MiB'
does "echo '{$view, \"wake\": 0}' >answer; read -r a <answer; while echo \"\$a\" >&3; do read -r e; a='{$view}'; case \$e in *n1\\\",\\\"now*) a='{\"wake\": 0}'; esac; done" 'lets no time pass'
ends_with 2 run wrong.yaml --program "$hello" --set wrong.fresh_process=true --set cluster.nodes=33 && says 'at most 32'

# ---- No child is left behind: after a hang, and after any signal ----
mkfifo alive
hangs="$hello; exec 4>alive; sleep 600 & echo >&4; wait"
is_gone() { timeout 60 cat <&5 >/dev/null || fail "a child lives on after $1"; }
conclave run wrong.yaml --program "exec 4>alive; sleep 600 & $hello; wait" --program-timeout 200ms >out 2>err &
is_gone 'a hang' 5<alive
! wait $! || fail 'a hang passes'
says 'did not answer within 0.2 s'
for signal in TERM KILL; do
    conclave sweep wrong.yaml --seeds 1..9 --jobs 1 --db $signal.db --program "$hangs" --program-timeout 1h >out 2>err &
    { read -r <&5 && kill -$signal $! && is_gone SIG$signal; } 5<alive
    wait $! || true
done 2>/dev/null
[ "$(sqlite3 TERM.db 'SELECT count(*) FROM run' 2>/dev/null || echo 0)" = 0 ] || fail 'an interrupted run was stored'

# ---- A sweep goes on after a failure, and keeps all runs ----
ends_with 1 sweep wrong.yaml --program 'python3 wrong.py sometimes' --seeds 1..8 --db some.db
says 'output | an even seed' "--program 'python3 wrong.py sometimes'"
[ "$(sqlite3 some.db 'SELECT count(*), count(DISTINCT outcome) FROM run')" = '8|2' ] || fail 'runs are missing'
ends_with 2 replay some.db 1 && says '--program COMMAND' # a database starts no program

# ---- Determinism ----
ends_with 1 run wrong.yaml --program 'python3 wrong.py clock' && says 'not deterministic' 'event 5, n2' 'before | {"store"' 'differ from byte' 'does not fix it'
PYTHONHASHSEED=random ends_with 0 run wrong.yaml --program 'python3 wrong.py hash'
ends_with 1 sweep wrong.yaml --program 'python3 wrong.py global' --seeds 1..2 --jobs 1 --db global.db
says 'not deterministic' 'seed 2' 'To fix it: --set wrong.fresh_process=true'
restart=(run wrong.yaml --program 'python3 wrong.py global' --set 'faults=[{at: 100ms, for: 100ms, crash: n2}]' --trace -)
ends_with 0 "${restart[@]}" && says '0.200001000 n2 stores 4'
ends_with 0 "${restart[@]}" --set wrong.fresh_process=true && says '0.200001000 n2 stores 1'
echo "each mistake of a program is named"
