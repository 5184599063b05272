"""A node leads if no higher port accepts a connection: knock.py ID, with the IDs 1 to 3.

It counts no votes. Its connect() has no timeout.
"""
import socket, sys, threading, time

me = int(sys.argv[1])
server = socket.create_server(("127.0.0.1", 7000 + me))


def serve() -> None:
    while True:
        with server.accept()[0] as peer:
            try:
                peer.send(b"here")
            except OSError:
                pass


def answers(n: int) -> bool:
    try:
        with socket.create_connection(("127.0.0.1", 7000 + n)) as peer:
            peer.settimeout(1)
            return peer.recv(9) == b"here"
    except OSError:
        return False


threading.Thread(target=serve, daemon=True).start()
leads = False
while True:
    time.sleep(2)
    living = [n for n in (1, 2, 3) if n != me and answers(n)]
    if leads != all(n < me for n in living):
        leads = not leads
        print("became leader" if leads else "became follower")
