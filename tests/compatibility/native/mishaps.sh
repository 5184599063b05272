#!/usr/bin/env bash
# What goes wrong with a server is told first. tests/compatibility/go/servers.sh tries the same with Go.
source "$(dirname "$0")/library"
runs_script() { serves 'sh start.sh' "files: {start.sh: '$1'}" "${@:2}"; } # TEXT [LINE…]
trial=(one.yaml --program trial.yaml --program-timeout 120s)
# In `run`, that is the first warning.
begins_with() { [[ $(head -n 1 out) = "$1"* || $(grep -m 1 ^WARN out) = "WARN  $1"* ]] || fail "the answer does not begin with: $1"; }

# ---- A server ends by itself ----
dies='echo I lead; sleep 1; seq 20; sleep 1; printf "no\\033more lease"; exit 3'
runs_script "$dies" 'start_spread: 0s'
ends_with 0 run "${trial[@]}"
begins_with 'A server ended by itself: n1 exited with status 3 at 2'
says '| 14 | 15' '| no more lease' '`expected_exits`' && omits '\| 13$'
ends_with 1 run "${trial[@]}" --set 'expect=[elections < 99]' --json
is 'untested.servers[0].kind' exited && is 'untested.servers[0].last_line' 'no more lease'
ends_with 0 why "${trial[@]}" && begins_with 'A server ended by itself'
swept=(sweep "${trial[@]}" --db exits.db --set 'expect=[elections < 99]')
ends_with 1 "${swept[@]}" --seeds 4..5
says 'A server ended by itself in 2 of 2 runs. With seed 4, n1 exited with status 3'
ends_with 1 "${swept[@]}" --seeds 4..5 --resume && says 'A server ended by itself in 2 of 2 runs'

for pattern in 'more lease' 'exits with status 3'; do
    runs_script "$dies" "expected_exits: [other, '$pattern']"
    ends_with 0 run "${trial[@]}" && omits 'A server ended'
done
runs_script "$dies" 'expected_exits: [I lead]'
ends_with 0 run "${trial[@]}" && says 'A server ended'
runs_script "$dies" "expected_exits: ['(']"
refuses 'trial.yaml:7:19: wrong pattern' run "${trial[@]}"
runs_script 'echo I lead; sleep 99'
ends_with 0 run "${trial[@]}" --set 'faults=[{at: 2s, for: 1s, stop: n1}]' --set 'expect=[elections < 99]' && omits 'A server ended'

# ---- Patterns ----
runs_script 'echo I am the leader; sleep 99'
for command in run why; do
    in_full 0,2 $command "${trial[@]}"
    begins_with 'Conclave saw no leader: no line matched the pattern `leads: ^I lead` of trial.yaml'
    omits 'not a fault'
done
sed -i 's/^logs.*/logs: [leads: leader, steps_down: resigns, ignore: never]/' trial.yaml
ends_with 0 run "${trial[@]}" && inside out says 'No line matched `steps_down: resigns`' && omits 'never`' 'saw no leader'
[ "$(cat out err | grep -c 'steps_down: resigns')" = 1 ] || fail 'the pattern is named twice'
ends_with 0 run "${trial[@]}" --set 'expect=[elections < 99]' --json && is 'unused_patterns[0].pattern' resigns
ends_with 0 run "${trial[@]}" --runs 2 --set 'expect=[elections < 99]' && inside err says 'no line matched `steps_down: resigns`'
runs_script 'echo I lead; sleep 1; echo Stepping down; sleep 99'
sed -i 's/^logs.*/logs: [leads: I lead, steps_down: stepped down]/' trial.yaml
ends_with 1 run "${trial[@]}" --set 'expect=[elections < 99]'
begins_with 'A pattern seems misspelled: no line matched `steps_down: stepped down`, but a server printed `Stepping down`'
sed -i 's/^logs: ./&ignore: Stepping, /' trial.yaml
in_full 0 run "${trial[@]}" --set 'expect=[elections < 99]' && says 'none declared, so none checked'
ends_with 1 run "${trial[@]}" --set 'expect=[safety_violations == 0]' && says 'declares no invariants'
sed -i 's/^logs.*/logs: hashicorp/' trial.yaml
refuses 'consul, ' run "${trial[@]}"

# ---- A leader has the last term that it logged, and needs a majority for split brain ----
elects() { # TERM [SED_SCRIPT]
    runs_script "sleep \${number}; echo term $1; echo I lead; sleep 99"
    sed -i "s/^logs: ./&stands: 'term {term}', steps_down: resigns, /; s/^invariants.*/invariants: [election_safety]/; ${2:-}" trial.yaml
}
apart=(run "${trial[@]}" --set cluster.nodes=3 --set 'faults=[{at: 0s, isolate: all}]' --set 'expect=[split_brain == 0]')
elects '7${number}' /^needs/d && in_full 1 "${apart[@]}" && says 'n2 leads, term 72'
elects '7${number}' && in_full 1 "${apart[@]}" && omits election_safety
elects 7 /^needs/d && ends_with 1 "${apart[@]}" && says election_safety
runs_script 'echo looking; sleep 1; echo I lead 1; sleep 99'
sed -i "s/^logs.*/logs: [stands: looking, leads: 'I lead {term}']/; s/^invariants.*/invariants: [election_safety]/" trial.yaml
tries 0 && omits term=0
for event in steps_down term; do elects 7 s/stands/$event/ && refuses "stands: 'candidate in term {term}'" "${apart[@]}"; done

# ---- A server may wait for TCP's timeouts, however short its own is ----
runs_script 'echo I lead; sleep 2; echo I resign; sleep 260; echo I lead; sleep 9999' 'options: {timeout: 200ms}' 'patience: timeout'
sed -i 's/^logs.*/logs: [leads: I lead, steps_down: I resign]/' trial.yaml
ends_with 0 run "${trial[@]}" --json && recovers
in_full 0 run "${trial[@]}" && says 'n1 stopped leading (reason unknown)' # the lines have no terms
sed -i 's/sleep 260/sleep 2600/; s/steps_down:/lost_quorum:/' trial.yaml
ends_with 0 run "${trial[@]}" && says 'n1 stopped leading (lost quorum)' && matches 'stays down|keeps changing|keep returning'

# ---- A busy loop ----
runs_script 'echo I lead; sleep 2; while :; do :; done'
in_full 1 run one.yaml --program trial.yaml --program-timeout 1s
begins_with 'A server did not answer'
says 'ended early: program_timeout' 'spins in' '__libc_start_main' && omits legal_calls 'max-events'

# ---- A gap of Conclave is no fault of the server ----
runs_script 'echo I lead; sleep 1; [ $(($$ % 2)) = 0 ] || kill -STOP $$; sleep 99'
ends_with 3 sweep "${trial[@]}" --seeds 1..6 --db gaps.db
matches 'Conclave could not simulate a server in [1-5] of 6 runs' && says 'stopping a process is not simulated' && omits 'max-events' legal_calls
[ "$(sqlite3 gaps.db 'SELECT DISTINCT outcome FROM run ORDER BY 1; SELECT count(*) FROM violation' | paste -sd' ')" = 'completed unsupported 0' ] \
    || fail 'the database has other outcomes'
runs_script 'echo I lead; sleep 1; kill -STOP $$'
ends_with 3 run "${trial[@]}" && begins_with 'Conclave could not simulate a server: on n1 at 1.'
ends_with 3 hunt "${trial[@]}" --for 'availability > 0%' --seeds 1..2 --json && is matched 0
runs_script 'echo I lead; sleep 1; head -c 2000000 /dev/zero >big; sleep 99'
mkdir small
if unshare -rm mount -t tmpfs none small 2>/dev/null; then
    status=0
    unshare -rm sh -c 'mount -t tmpfs -o size=1m none small && TMPDIR=$PWD/small exec "$@"' - conclave run "${trial[@]}" >out 2>err || status=$?
    [ $status = 3 ] || fail "a full disk gives the status $status"
    says "the host's disk is full" && omits legal_calls
fi
ends_with 0 run "${trial[@]}" --set disk.lie=10% && says '`disk.lie` has no effect on the files of a real server'

# ---- Time is honest ----
cat >reads.py <<'END'
import sys, time
print("I lead")
first = time.monotonic_ns()
print("differ", len({time.monotonic_ns() for _ in range(100000)}), "in ms", (time.monotonic_ns() - first) // 10**6)
while time.monotonic_ns() - first < int(sys.argv[1]) * 10**6:
    continue
time.sleep(99)
END
serves 'python3 -S ${here}/reads.py 30'
tries 0 && says 'differ 100000 in ms 4' && omits 'added time'
serves 'python3 -S ${here}/reads.py 400'
ends_with 0 run "${trial[@]}" && begins_with 'Conclave added time: a thread of n1 polled without waiting until 4'
says 'in a busy loop that calls clock_gettime' && omits 'makes each run slow'
printf 'import select\nprint("I lead")\nidle = select.poll()\nwhile True: idle.poll(0)\n' >polls.py
serves 'python3 -S ${here}/polls.py'
ends_with 0 run "${trial[@]}" --set duration=6s && inside err says 'has a busy loop' 'a thread calls poll again' 'Add a sleep'

# ---- A tick is not the election timer ----
cat >ticks.py <<'END'
import socket, sys, time
beats = socket.socket(type=socket.SOCK_DGRAM)
beats.bind(("0.0.0.0", 7))
beats.setblocking(False)
silence = 0 if sys.argv[1] == "n2" else 10
while silence < 10:
    time.sleep(0.1)
    try:
        silence = 0 * len(beats.recv(9))
    except BlockingIOError:
        silence += 1
print("I lead")
while True:
    beats.sendto(b"beat", ("n2", 7))
    time.sleep(0.5)
END
serves 'python3 -S ${here}/ticks.py ${node}'
ends_with 0 why "${trial[@]}" --set cluster.nodes=2 --set 'faults=[{at: 3s, crash: n1}]' --election 2
matches 'UDP-datagram from n1 had last arrived 1(\.[01][0-9]*)? s earlier' && omits 'set the timer'

# ---- For `fuzz`, an exit is a bug, unless a fault has kept the server from starting ----
panics() { runs_script "[ -e ran ] && $1; : >ran; echo I lead; sleep 9999" 'options: {timeout: 1s}' 'patience: timeout' "${@:2}"; }
alone=(fuzz --program trial.yaml --set cluster.nodes=1 --program-timeout 120s)
panics 'echo panic && exit 3'
ends_with 1 "${alone[@]}" --runs 1 -o scripted.yaml --junit exit.xml
says 'test `restart all`' 'n1 exited with status 3' '| panic' && inside exit.xml says '<failure'
ends_with 1 "${alone[@]}" --runs 100 --shard 1/2 -o drawn.yaml --json && is bug.check unexpected_exit
for file in scripted drawn; do ends_with 1 run $file.yaml "${trial[@]:1}"; done
# Without the steps that watch the node, the exit needs the goal that `fuzz` then adds to its command.
sed '/^steps:/,$d' drawn.yaml >goalless.yaml
ends_with 0 run goalless.yaml "${trial[@]:1}" --strict
ends_with 1 run goalless.yaml "${trial[@]:1}" --set 'expect=[availability > 0%]'
panics 'echo panic && exit 3' 'expected_exits: [panic]'
ends_with 0 "${alone[@]}" --runs 2 && says 'exits on purpose'
panics true
for file in scripted drawn; do ends_with 0 run $file.yaml "${trial[@]:1}"; done
ends_with 0 run goalless.yaml "${trial[@]:1}" --set 'expect=[availability > 0%]'
runs_script 'exit 3'
ends_with 2 "${alone[@]}"

# A base backup fills the send buffers of several connections at one instant.
cat >bulk.py <<'END'
import socket, sys, time
if sys.argv[1] == "n1":
    source = socket.create_server(("", 7))
    for peer in [source.accept()[0] for _ in range(2)]:
        peer.sendall(bytes(3 << 20))
    print("I lead")
else:
    time.sleep(0.2)
    kept = socket.create_connection(("n1", 7))
time.sleep(1000)
END
serves 'python3 -S ${here}/bulk.py ${node}'
ends_with 0 run "${trial[@]}" --set cluster.nodes=3 && says 'n1 leads'
cat >joins.py <<'END'
import socket, sys, time
if sys.argv[1] == "n1":
    founder = socket.create_server(("", 7))
    print("I lead")
else:
    time.sleep(0.2)
    socket.create_connection(("n1", 7), 0.5)
time.sleep(1000)
END
serves 'python3 -S ${here}/joins.py ${node}' 'options: {timeout: 1s}' 'patience: timeout'
# Only the first shard has the check-up, in which nobody would replace n1. This one has a cold start.
ends_with 1 fuzz --program trial.yaml --set cluster.nodes=3 --runs 13 --shard 12/13 -o joins.yaml --program-timeout 120s
says 'can only find crashes' 'a fault kept a server from starting in 1 run' 'exited' 'conclave run joins.yaml'
# A failover of minutes is rarely the election timeout.
runs_script '[ ${node} = n1 ] || sleep 200; echo I lead; sleep 9999'
ends_with 0 fuzz --program trial.yaml --set cluster.nodes=2 --runs 1 --shard 1/2 --program-timeout 120s
says "as slow as TCP's own timeouts"
echo "mishaps are told"
