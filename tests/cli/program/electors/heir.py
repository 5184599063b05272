"""Followers hold a connection to the leader: heir.py ID, with the IDs 1 to 3.

The bug: when it closes, node 2 takes over, but node 1 never tries node 2 and leads too.
"""
import socket, sys, time

me = int(sys.argv[1])
time.sleep(0.3 * (3 - me))
is_heir = False
try:
    with socket.create_connection(("127.0.0.1", 7003), 1) as peer:
        peer.settimeout(None)
        peer.send(b"hello")
        while peer.recv(9):
            pass
    is_heir = me == 2
    time.sleep(0.5 if is_heir else 3)
except OSError:
    pass
if not is_heir:
    print("nobody answers, so I become the leader")
print("becoming leader")
server = socket.create_server(("127.0.0.1", 7000 + me))
peers: list[socket.socket] = []
while True:
    peers.append(server.accept()[0])
    peers[-1].send(peers[-1].recv(9))
