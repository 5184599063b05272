#!/usr/bin/env bash
# findings.sh CONCLAVE: `fuzz` and `why` tell what they found in a server in the terms of its author.
# shellcheck disable=SC2016
source "$(dirname "$0")/../../compatibility/native/library"

# Two candidates ask n2 over HTTP. Its answers have their head and their body in two packets.
cat >votes.py <<'END'
import socket, sys, time
me = sys.argv[1]
if me == "n2":
    server = socket.create_server(("", 80))
    while True:
        peer = server.accept()[0]
        assert peer.getsockopt(socket.SOL_SOCKET, socket.SO_RCVLOWAT) == 1
        peer.recv(999)
        for attempt in range(9): print("looking up the vote, attempt", attempt)
        peer.send(b"HTTP/1.1 200 OK\r\nServer: votes\r\n\r\n")
        time.sleep(0.01)
        peer.send(b'{"granted": true}')
time.sleep(int(me[1]))
print("candidate 1")
peer = socket.create_connection(("n2", 80))
peer.send(b'POST /vote HTTP/1.1\r\nUser-Agent: votes\r\n\r\n{"term": 1}')
while b"granted" not in peer.recv(999): pass
print("I lead 1")
time.sleep(99)
END
serves 'python3 -S ${here}/votes.py ${node}'
sed -i '/^needs/d; s/^invariants.*/invariants: [election_safety]/; s/^logs.*/logs: [leads: "I lead {term}", stands: "candidate {term}"]/' trial.yaml
in_full 0 why one.yaml --program trial.yaml --set cluster.nodes=3 --program-timeout 120s
says 'n1 → n2 POST /vote {"term": 1}' 'n2 → n3 200 OK {"granted": true}' 'n2  looking up the vote, attempt 0 (and 17 more)'
omits User-Agent syn from_port

# Of a panic in Go, the message and the top frame count.
printf '%s\n' 'sleep 2; echo "panic: boom"; echo; echo "goroutine 7 [running]:"' \
    'for i in 1 2 3 4 5; do echo "main.f$i()"; printf "\t/src/f$i.go:9 +0x1\n"; done; exit 2' >panics
serves 'sh ${here}/panics'
ends_with 0 run one.yaml --program trial.yaml && says '| panic: boom' f1.go:9 && omits f2.go

# The followers wait for a crashed leader until TCP gives up, but notice a killed one at once.
cat >waits.py <<'END'
import socket, sys, time
me, server = int(sys.argv[1]), socket.create_server(("", 7), backlog=999)
time.sleep(0.2)
for higher in range(2, me, -1):
    try:
        while True:
            socket.create_connection((f"n{higher}", 7)).close()
            time.sleep(1)
    except OSError: pass
print("I lead")
time.sleep(9999)
END
serves 'python3 -S ${here}/waits.py ${number}' 'nodes: 2'
ends_with 1 fuzz --program trial.yaml --program-timeout 120s
says 'seems to wait for a peer without a timeout' 'Found a bug in the test `crash leader`' 'No random search'

# After a restart, most processes need what Conclave lacks, and some exit. The bug decides the status.
echo '[ ! -e ran ] || { [ $(($$ % 8)) = 0 ] && exit 3; kill -STOP $$; }; : >ran; echo I lead; sleep 9999' >restarts
serves 'sh ${here}/restarts' 'nodes: 1' 'options: {timeout: 1s}' 'patience: timeout'
ends_with 1 fuzz --program trial.yaml --runs 200 --shard 1/2 -o bug.yaml --program-timeout 120s
says 'exited with status 3' 'could not simulate run' 'stopping a process is not simulated' 'conclave run bug-2.yaml'
ends_with 3 run bug-2.yaml --program trial.yaml
echo "findings are told"
