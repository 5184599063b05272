#!/usr/bin/env bash
# Programs reach their peers as they were written to: by ports of localhost, or by fixed names.
source "$(dirname "$0")/library"
cat >asks.py <<'END'
"""asks.py OWN OTHER [late]: serves at one address, and asks the other one who is there. With `late`, it asks first."""
import select, socket, sys, time, _thread
own, other = [(word.split(":")[0], int(word.split(":")[1])) for word in sys.argv[1:3]]
name = socket.gethostname()
def serve():
    tcp, udp = socket.create_server(own), socket.socket(type=socket.SOCK_DGRAM)
    udp.bind(own)
    while True:
        if select.select([tcp, udp], [], [])[0][0] is tcp: tcp.accept()[0].send(name.encode())
        else: udp.sendto(name.encode(), udp.recvfrom(9)[1])
def ask(kind):
    try:
        with socket.socket(type=kind) as s:
            s.settimeout(1), s.connect(other)
            if kind == socket.SOCK_DGRAM: s.send(b"?")
            return s.recv(99).decode() + "@" + s.getpeername()[0]
    except OSError as error:
        return error.strerror or "silence"
if sys.argv[3:] != ["late"]: _thread.start_new_thread(serve, ())
time.sleep(2)
print("=", name, "hears", ask(socket.SOCK_STREAM), "and", ask(socket.SOCK_DGRAM))
serve() if sys.argv[3:] == ["late"] else time.sleep(99)
END
asks='python3 -I -S -u ${here}/asks.py' two=(--set cluster.nodes=2)

# ---- Each node has its own port or address of the loopback ----
serves "$asks"' localhost:500${index} ${peers:localhost:500${index}}'
tries 0 "${two[@]}" && says 'n1 hears n2@127.0.0.1 and n2@127.0.0.1' 'n2 hears n1@127.0.0.1 and n1@127.0.0.1'
tries 0 "${two[@]}" --set 'faults=[{at: 1s, isolate: n2}]' && says 'n1 hears silence and silence'
tries 0 "${two[@]}" --set 'faults=[{at: 1s, kill: n2}]' && says 'n1 hears Connection refused and Connection refused'
tries 0 "${two[@]}" --set 'faults=[{at: 1s, for: 2s, crash: n2}]' && says 'n2 hears n1@127.0.0.1 and n1@'
echo 'localhost: private' >>trial.yaml
tries 0 "${two[@]}" && says 'n1 hears Connection refused and Connection refused'
serves "$asks"' 127.0.0.${number}:7 ${peers:127.0.0.${number}:7}' 'hostname: localhost'
tries 0 "${two[@]}" && says 'hears localhost@127.0.0.2 and localhost@127.0.0.2'

# ---- A node that waits for its own server does not reach that of an earlier node ----
serves "$asks :7 localhost:7" "overrides: {n2: {command: '$asks :7 localhost:7 late'}}"
tries 0 "${two[@]}" && says 'n1 hears n1@' 'n2 hears Connection refused and Connection refused' 'add `localhost: shared`'
echo 'localhost: shared' >>trial.yaml
tries 0 "${two[@]}" && says 'n2 hears n1@127.0.0.1 and n1@'

# Another port of its own, as for metrics, does not change that.
sed 's/^name = .*/&; metrics = socket.create_server(("", 9100 + int(name[1])))/' asks.py >metrics.py
sed -i '/^localhost/d; s/asks.py/metrics.py/' trial.yaml
tries 0 "${two[@]}" && says 'n2 hears Connection refused and Connection refused'

# ---- Fixed names ----
serves "$asks"' :7 ${peers:raft-${index}.lab:7}'
tries 1 "${two[@]}" --set 'steps=[{wait: leaders == 1, within: 5s}]' && says '`hostname: raft-${index}.lab`'
echo 'hostname: raft-${index}.lab' >>trial.yaml
tries 0 "${two[@]}" && says 'raft-0.lab hears raft-1.lab@10.0.0.2 and raft-1.lab@10.0.0.2'

# ---- Late copies of packets do not open a connection twice ----
cat >once.py <<'END'
import socket, sys, time, _thread
def serve(peer):
    with peer: print("got", peer.recv(9))
def send(number):
    with socket.create_connection(("n1", 7)) as peer: peer.send(b"%d" % number)
listener = socket.create_server(("", 7), backlog=500)
while sys.argv[1] == "n1": _thread.start_new_thread(serve, listener.accept()[:1])
for number in range(300): time.sleep(0.02), _thread.start_new_thread(send, (number,))
time.sleep(99)
END
serves 'python3 -I -S -u ${here}/once.py ${node}'
tries 0 "${two[@]}" --set 'network={latency: exponential(500ms), duplicate: 50%}' && says "got b'200'"
[ -z "$(grep -o "prints got b'[0-9]*'" out | sort | uniq -d)" ] || fail "a payload has arrived twice"

# ---- Mistakes ----
is_refused() { serves 'sleep 9' "$1" && refuses "$2" run one.yaml --program trial.yaml; }
is_refused 'hostname: node' 'trial.yaml:6:11: several nodes would have the name `node`'
is_refused 'hostname: a b${number}' 'expected a host name'
is_refused 'hostname: 192.168.0.${number}' 'expected a host name'
is_refused 'hostname: n${numbr}' 'did you mean `number`'
is_refused 'id: 3' 'all nodes would have the id'
is_refused 'localhost: share' 'did you mean `shared`'
serves 'python3 -I -S asks.py'
tries 1 && says 'Write `${here}/NAME`'
serves "[python3, -ISuc, 'import socket, time; socket.socket().connect_ex((\"10.0.1.9\", 7)); print(\"\\033[31mred\"); time.sleep(99)']"
tries 0 "${two[@]}" && says 'No node has sent a packet' '- the address 10.0.1.9 is not simulated' '| red'
echo 'peers are reached'
