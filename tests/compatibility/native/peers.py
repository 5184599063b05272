"""peers.py TEST NODE: n1 serves, and n2 prints what it sees of n1's machine. tests/compatibility/native/outlives.sh has the faults."""
import errno
import socket
import sys
import threading
import time
from collections.abc import Callable

SERVER = ("n1", 7000)
test, node = sys.argv[1:]


def sleep_until(second: float) -> None:
    time.sleep(max(0, 946684800 + second - time.time()))


def show(name: str, action: Callable[[], object]) -> None:
    try:
        result = action()
    except OSError as error:
        result = errno.errorcode.get(error.errno or 0, "timeout")
    print(f"= {name} {result} at {time.time() - 946684800:.1f}")


def connect(**options: int) -> socket.socket:
    s = socket.socket()
    s.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, "KEEPIDLE" in options)
    for name, value in options.items():
        s.setsockopt(socket.IPPROTO_TCP, getattr(socket, f"TCP_{name}"), value)
    s.connect(SERVER)
    return s


def serve() -> None:
    listener = socket.socket()
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, test != "port")
    show("bind", lambda: listener.bind(SERVER))
    listener.listen(1)
    print("I lead")
    if test == "goodbye":
        peer = listener.accept()[0]
        sleep_until(2.1)
        peer.send(b"goodbye")
        sys.exit()
    unread = []
    while True:
        unread.append(listener.accept()[0])
        if len(unread) == 1:  # a thread that waits in a call must not keep the socket open
            threading.Thread(target=unread[0].recv, args=[1]).start()


def watch() -> None:
    idle, unread = connect(), connect()
    unread.send(b"x")
    show("idle", lambda: idle.recv(1))
    show("unread", lambda: unread.recv(1))
    show("again", lambda: connect(USER_TIMEOUT=1500) and "connected")
    udp = socket.socket(type=socket.SOCK_DGRAM)
    udp.connect(SERVER)
    show("udp", lambda: udp.send(b"x") and udp.recv(1))


def write_on() -> None:
    peer = connect(USER_TIMEOUT=1000)
    sleep_until(2.5)
    peer.send(b"x")
    kept = []
    for _ in range(3):
        show("connect", lambda: kept.append(connect(USER_TIMEOUT=1500)))
        time.sleep(0.01)
    show("write", lambda: peer.send(b"x"))


def keep_alive() -> None:
    early = connect(KEEPIDLE=2, KEEPINTVL=1, KEEPCNT=9, USER_TIMEOUT=3000)
    late = connect(KEEPIDLE=2, KEEPINTVL=1, KEEPCNT=1, USER_TIMEOUT=6000)
    show("early", lambda: early.recv(1))
    show("late", lambda: late.recv(1))


def read() -> None:
    with connect() as peer:
        show("read", lambda: peer.recv(9))


if node == "n1":
    serve()
sleep_until(1)
{"watch": watch, "write": write_on, "keep_alive": keep_alive, "goodbye": read, "port": read}[test]()
sleep_until(99)
