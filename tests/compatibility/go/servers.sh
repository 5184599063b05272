#!/usr/bin/env bash
# servers.sh CONCLAVE PROGRAM: runs the tests of tests/compatibility/go/server, which PROGRAM is built from, and tries wrong server files.
server=$(realpath "$2")
source "$(dirname "$0")/../../cli/program/library"
ln -s "$server" server
mkdir temporary
export TMPDIR=$work/temporary

cat >two.yaml <<'END'
duration: 20s
cluster: {nodes: 2}
algorithm: inside
network: {latency: 1ms}
disk: {sync: 7ms}
END
cat >inside.yaml <<'END'
name: inside
command: ./server ${test} ${node}
environment: {REAL: "127.0.0.1:${port}", PEERS: "${peers:${address}:${number}}", HERE: "${here}"}
files: {etc/nodes: "$${kept} ${nodes:[${node}]} ${wait:ms} ${wait}\n"}
options:
  test: [sealed, names, stream, overtake, deadline, restart, datagram, files, links, readonly, signal, unhandled, exit, usage, torn, fatal, spin, yield, refusal, unknown, orders, late]
  port: 0
  wait: 1500ms
invariants: [term_monotonic]
logs: [leads: 'I lead term {term}', follows: 'I follow {peer}', term: 'stored term {term}']
END
runs() { # STATUS TEST [FAULT [OPTION…]]
    ends_with "$1" run two.yaml --program inside.yaml --trace - --set "inside.test=$2" --set "faults=[${3:-}]" "${@:4}"
}
passes() { runs 0 "$@" && says 'n1 prints passed' 'n2 prints passed'; }

# ---- No packet reaches the real network. This comes first, because the other tests rely on it. ----
python3 - conclave run two.yaml --program inside.yaml --trace - >out 2>err <<'END' || fail 'a node has reached a real socket'
import select, socket, subprocess, sys
tcp, udp = socket.create_server(("127.0.0.1", 0)), socket.socket(type=socket.SOCK_DGRAM)
udp.bind(tcp.getsockname())
subprocess.run(sys.argv[1:] + ["--set", f"inside.port={tcp.getsockname()[1]}"], check=True)
sys.exit(len(select.select([tcp, udp], [], [], 0)[0]))
END
says 'n1 prints passed'

# ---- Sockets ----
passes names && says 'gobuild has put its own kernel into this server'
passes stream '' --set network.loss=20% --set network.duplicate=10% --set 'network.latency=uniform(1ms, 9ms)' --set duration=10m
passes stream '' --set network.loss=5% --set network.transport=tcp
passes overtake '{at: 1s, for: 1s, block: {from: n2, to: n1}}' && says 'fin=true bytes=first'
passes deadline
runs 0 restart '{at: 1s, for: 1s, crash: n1}' && says 'n2 prints reset after 15s'
runs 0 restart '{at: 1s, for: 1s, kill: n1}' --set network.transport=tcp && says 'n2 prints reset after 1s'
passes datagram && says 'bytes=a\"%5c%25\r\n%ff'

# ---- Files ----
passes files '{every: 8s, for: 1s, crash: n1}' && says 'n1 prints lives: n1n1n1' 'n2 prints lives: n2'
passes files '{at: 1s, wipe: n1}'
[ "$(grep -c 'n1 prints lives: n1$' out)" = 2 ] || fail 'files survive the loss of their disk'
printf '%s\n' 'first_files: {lives: first-}' 'start_at: 2s' 'overrides: {n2: {start_at: 0s}}' | cat inside.yaml - >joins.yaml
ends_with 0 run two.yaml --program joins.yaml --trace - --set inside.test=files --set 'faults=[{at: 5s, for: 1s, crash: n1}]'
matches '^0\.0070+ n2 prints lives: first-n2$' '^2\.0070+ n1 prints lives: first-n1$' '^6\.0070+ n1 prints lives: first-n1n1$'
ln -s temporary linked
TMPDIR=$work/linked passes links && says 'n1 prints logged'
mkdir other && echo kept >other/kept
passes readonly
[ "$(ls other) $(cat other/kept)" = 'kept kept' ] || fail 'a node has changed a file outside its folder'
[ -z "$(ls temporary)" ] || fail "folders stay behind: $(ls temporary)"

# ---- The process ----
runs 0 signal '{at: 2s, stop: n1}' && says '3.000000000 n1 prints conclave: the process exits with status 143'
runs 0 unhandled '{at: 2s, stop: n1}' && says '2.000000000 n1 prints conclave: the process exits with status 143'
runs 0 exit && says 'n1 prints passed' 'n2 prints conclave: the process exits with status 3'
runs 1 usage && says 'did not start: n1 exited at its start with status 2' '| a wrong flag' && omits legal_calls
runs 0 torn '{at: 2s, for: 1s, crash: n1}' && says 'n1 exited with status 3 at 3 s' && omits 'at its start'
runs 0 fatal && says 'A server ended by itself: n1 exited with status 1 at 1 s. 1 more exit followed' '00:00:01 cannot join'
runs 1 spin '' --program-timeout 1s && says 'A server did not answer' 'main.spin(' && omits legal_calls
# If the signal finds the loop inside Go's scheduler, the runtime prints only the place that started it.
runs 1 yield '' --program-timeout 1s && says 'A server did not answer' && omits legal_calls
matches 'main\.spin\(|created by main\.init\.func'
passes refusal && says 'is not simulated, and fails: too many open files'
runs 3 unknown && says '(syscall.Nanosleep, called by main.' 'is not simulated'

# ---- A seed repeats, also with another environment; other seeds differ ----
for jobs in 1 3; do
    PADDING=$(seq $((jobs * 99))) ends_with 0 sweep two.yaml --program inside.yaml --set inside.test=orders --seeds 1..8 --jobs $jobs --db $jobs.db
    sqlite3 $jobs.db 'SELECT trace_hash FROM run ORDER BY seed' >$jobs.txt
done
cmp 1.txt 3.txt || fail 'the same seed gives another run'
passes orders && [ "$(grep -o 'drew .*' out | sort -u | wc -l)" = 2 ] || fail 'the nodes draw the same numbers in init'

# ---- A second program is the service, and lines tell the role ----
passes late # a node has only the terms that it prints
cat >lock.yaml <<'END'
name: inside
command: [./server, lock, "${node}"]
service: {command: "./server keeper ${node}"}
invariants: [one_leader]
assumes: []
logs:
  - leads: I have the lock
  - lost_lease: my time is over
END
ends_with 0 run two.yaml --program lock.yaml --set 'expect=[availability > 90%]' --all && says 'stopped leading (could not renew in time)'
forgets=(two.yaml --program lock.yaml --set 'faults=[{at: 1s, for: 100ms, crash: store}]')
ends_with 1 run "${forgets[@]}" && says one_leader
ends_with 0 why "${forgets[@]}" --violation 1 && says 's1 → n2 yours' 'I have the lock'

# ---- Starts can be spread, and other programs speak the same TCP ----
sed 's/^service.*/&\nstart_spread: 3s/' lock.yaml >spread.yaml
ends_with 0 run two.yaml --program spread.yaml --trace - && omits '^0\.000000000 .* n. sent '
echo 'start_spread: 3s' | cat inside.yaml - >spread.yaml
ends_with 1 run two.yaml --program spread.yaml --set inside.test=usage && says 'exited at its start with status 2'
sed 's|^command.*|command: [bash, -c, "sleep 1; read -r word </dev/tcp/s1/7; echo got $word; sleep 99"]|' lock.yaml >mixed.yaml
ends_with 0,1,2 run two.yaml --program mixed.yaml --trace -
grep -q 'this machine cannot simulate' err || says 'prints got yours'

# ---- Mistakes in a server file ----
refuses() { # COMMAND-OF-SED TEXT…
    sed "$1" lock.yaml >wrong.yaml
    ends_with 2 run two.yaml --program wrong.yaml && says "${@:2}"
}
refuses 's/^command/comand/' 'wrong.yaml:2:1: unknown key `comand`' 'did you mean `command`'
refuses '/^logs/,$d' 'the key `logs` is missing'
refuses 's/lock, "${node}/lock, "${nodes:${nod}}/' 'wrong.yaml:2:28: unknown placeholder `${nod}`'
refuses 's/keeper ${node}/keeper ${node/' 'lacks its `}`'
refuses 's/keeper ${node}/keeper ${node:x}/' 'cannot fill in `${node:x}`'
refuses 's/one_leader/one_leeder/' 'wrong.yaml:4:13:' 'did you mean `one_leader`'
refuses 's/one_leader/election_safety/' 'no pattern `leads` or `stands` has {term}'
refuses 's/- leads/- serves/' 'no pattern `leads` tells'
refuses 's/lost_lease/lost_leese/' 'did you mean `lost_lease`'
refuses 's/is over/is (over/' 'wrong.yaml:8:17: wrong pattern'
refuses '/^logs/,$c logs: etdc' 'did you mean `etcd`'
refuses 's/^service: {/&count: 0, /' 'expected a count from 1 to 9'
refuses 's/^service.*/needs: store/' 'requires a `service`'
refuses 's|\[./server|[./missing|' 'cannot read the program'
ends_with 2 run two.yaml --program missing.yaml && says 'cannot read the server file missing.yaml'
ends_with 2 run two.yaml --program ./server && says 'Name it in a server file'
cp "$conclave" moved
./moved run two.yaml --program false >out 2>err || true
says "Conclave's libraries are neither in $work/../analysis/program/"
echo "servers work"
