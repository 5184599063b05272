#!/usr/bin/env bash
# A machine outlives its process, and answers as Linux does.
source "$(dirname "$0")/library"
meets() { # TEST FAULTS [OPTION…]
    serves "python3 -S \${here}/peers.py $1 \${node}" 'expected_exits: [status 0]'
    tries 0,1 --set cluster.nodes=2 --set network.latency=1ms --set "faults=[$2]" "${@:3}"
    omits 'not deterministic' Traceback
}

# ---- The end of a process closes its connections, and refuses new ones ----
for fault in kill stop; do
    meets watch "{at: 2s, $fault: n1}"
    says "= idle b'' at 2.0" '= unread ECONNRESET at 2.0' '= again ECONNREFUSED at 2.0' '= udp ECONNREFUSED at 2.0'
done
meets watch '{at: 2s, for: 0s, kill: n1}' && says "= idle b'' at 2.0"
meets watch '{at: 2s, for: 5s, pause: n1}, {at: 3s, kill: n1}' && says "= idle b'' at 3.0"
meets watch '{at: 2s, kill: n1}' --set network.transport=tcp && says '= idle ECONNRESET at 2.0'
meets goodbye '{at: 2s, for: 200ms, isolate: n1}' && says "= read b'goodbye' at 2.3"
meets port '{at: 2s, for: 1s, kill: n1}' && says '= bind EADDRINUSE at 3.'
meets port '{at: 2s, for: 62s, kill: n1}' --set duration=70s && says '= bind None at 64.'

# ---- A crash ends that ----
meets watch '{at: 2s, crash: n1}' && omits '= idle'
meets goodbye '{at: 2s, for: 200ms, isolate: n1}, {at: 2.2s, crash: n1}' && omits '= read'
meets keep_alive '{at: 2s, crash: n1}' && says '= early ETIMEDOUT at 4.0' '= late ETIMEDOUT at 7.0'

# ---- During a pause it acknowledges, and accepts up to the backlog ----
meets write '{at: 2s, for: 6s, pause: n1}'
[ "$(grep -c '= connect None at 2.5' out)" = 2 ] || fail 'the backlog of 1 must hold two connections'
says '= connect ETIMEDOUT at 4.0' '= write 1 at 4.0'

# `why` does not take these packets for signs of life.
cat >beats.py <<'END'
import socket, sys, time
if sys.argv[1] == "n1":
    peer = socket.create_server(("", 7)).accept()[0]
    print("I lead")
    while peer.send(b"beat"): time.sleep(0.5)
time.sleep(0.5)
peer, silence = socket.create_connection(("n1", 7)), 0
peer.setblocking(False)
while silence < 10:
    peer.send(b"ping"), time.sleep(0.1)
    try: silence = 0 * len(peer.recv(99))
    except BlockingIOError: silence += 1
print("I lead"), time.sleep(99)
END
serves 'python3 -S ${here}/beats.py ${node}'
ends_with 0 why one.yaml --program trial.yaml --set cluster.nodes=2 --set 'faults=[{at: 3s, pause: n1}]' --election 2
matches 'from n1 had last arrived .* earlier' '^ +(2\.|3\.0)[0-9]* s  until the timeout, n1 sent no message'

# ---- Its clock and /dev/shm last until a crash, but no process does ----
cat >lives.py <<'END'
import os, time
print("= life", round(time.monotonic() - time.time()), len(os.listdir("/dev/shm")))
open(f"/dev/shm/{os.getpid()}", "w").close()
os.system("(sleep 3; echo the child lives) &")
time.sleep(99)
END
serves 'python3 -S ${here}/lives.py'
tries 0,1 --set duration=8s --set 'faults=[{at: 1s, for: 1s, kill: n1}, {at: 3s, for: 1s, stop: n1}, {at: 5s, for: 1s, crash: n1}]'
mapfile -t lives < <(sed -n 's/.* prints = life //p' out)
boot=${lives[0]% *}
[[ ${lives[*]:0:3} = "$boot 0 $boot 1 $boot 2" && ${lives[3]} = *' 0' && ${lives[3]} != "$boot 0" ]] || fail "wrong lives: ${lives[*]}"
omits 'the child lives'
echo 'the machine outlives its process'
