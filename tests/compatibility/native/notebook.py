"""A server that keeps numbers in its memory, and its client. Usage: notebook.py serve | notebook.py write HOST"""

import signal
import socket
import sys
import time

udp = socket.socket(type=socket.SOCK_DGRAM)


def serve() -> None:
    kept = []
    udp.bind(("", 5000))
    print("I lead")
    while True:
        request, sender = udp.recvfrom(100)
        if request != b"?":
            kept.append(request)
        udp.sendto(b" ".join(kept), sender)


def ask(request: str) -> list[str]:
    udp.sendto(request.encode(), (sys.argv[2], 5000))
    return udp.recv(9000).decode().split()


def write() -> None:
    stops = []
    signal.signal(signal.SIGTERM, lambda number, _: stops.append(number))
    udp.settimeout(0.5)
    number = 0
    while not stops:
        time.sleep(0.5)
        number += 1
        print("tried", number)
        try:
            ask(str(number))
            print("acknowledged", number)
        except OSError:
            pass
    for value in ask("?"):
        print("found", value)
    print("done")


if sys.argv[1] == "serve":
    serve()
else:
    write()
