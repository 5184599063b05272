"""Writes to a real server as a model's workload does: at a fixed interval, and to whichever server leads.

Usage: python3 history_client.py SERVER_FILE HOST,... INTERVAL_MS

A library would add its own search for the leader to each outage, so this client sends the bytes of each protocol itself.
"""
import itertools
import re
import select
import socket
import struct
import sys
import time
from typing import NamedTuple

HEAD_START = 0.02  # seconds; more than a healthy write takes


class Protocol(NamedTuple):
    port: int
    greeting: bytes
    write: bytes
    success: bytes  # a pattern for the answer
    forwards: bool = False  # to the leader. Such a write can wait for a dead leader, so the next one needs a new connection.


def http(request: bytes, body: bytes) -> bytes:
    return b"%s HTTP/1.1\r\nHost: server\r\nContent-Length: %d\r\n\r\n%s" % (request, len(body), body)


def sized(data: bytes, extra: int = 0) -> bytes:
    return struct.pack(">i", len(data) + extra) + data


def mongodb_insert() -> bytes:
    import bson  # only MongoDB needs python3-pymongo
    body = bson.BSON.encode({"insert": "numbers", "documents": [{}], "writeConcern": {"w": "majority"}, "$db": "test"})
    return struct.pack("<iiiiIB", 21 + len(body), 1, 0, 2013, 0, 0) + body  # OP_MSG


PROTOCOLS = {
    "etcd": lambda: Protocol(2379, b"", http(b"POST /v3/kv/put", b'{"key": "aw=="}'), b" 200 OK", forwards=True),
    "consul": lambda: Protocol(8500, b"", http(b"PUT /v1/kv/k", b"v"), b" 200 OK", forwards=True),
    "sentinel": lambda: Protocol(6379, b"", b"SET k v\r\n", rb"\+OK"),
    "patroni": lambda: Protocol(5432, sized(b"\0\3\0\0user\0postgres\0\0", 4), b"Q" + sized(b"SELECT lo_create(0)\0", 4), b"SELECT 1"),
    "mongodb": lambda: Protocol(27017, b"", mongodb_insert(), rb"^(?!.*writeConcernError).*\x10n\0\x01\0\0\0"),
    # A new session, and setData of the root with the request number "seen".
    "zookeeper": lambda: Protocol(2181, sized(struct.pack(">iqiq", 0, 0, 40000, 0) + sized(bytes(16))),
                                  sized(b"seen" + struct.pack(">i", 5) + sized(b"/") + struct.pack(">ii", 0, -1)), rb"seen.{8}\0{4}"),
}
protocol = PROTOCOLS[sys.argv[1]]()
hosts, interval = sys.argv[2].split(","), int(sys.argv[3]) / 1000
connections: dict[str, socket.socket] = {}
unanswered: set[str] = set()


def close(host: str) -> None:
    unanswered.discard(host)
    if host in connections:
        connections.pop(host).close()


def send(host: str) -> None:
    if host in unanswered:
        return
    try:
        greeting = b"" if host in connections else protocol.greeting
        if host not in connections:
            connections[host] = socket.create_connection((host, protocol.port), HEAD_START)
        connections[host].sendall(greeting + protocol.write)
        unanswered.add(host)
    except OSError:
        close(host)


def acknowledger(deadline: float) -> str | None:
    """The first server that confirms a write before the deadline."""
    while ready := select.select(list(connections.values()), [], [], max(0, deadline - time.monotonic()))[0]:
        host = next(host for host, connection in connections.items() if connection is ready[0])
        try:
            answer = ready[0].recv(65536)
        except OSError:
            answer = b""
        unanswered.discard(host)
        if not answer:
            close(host)
        elif re.search(protocol.success, answer, re.DOTALL):
            return host
    return None


start, last = time.monotonic(), hosts[0]
for number in itertools.count(1):
    begin = start + number * interval
    while acknowledger(begin):  # further answers to the previous write
        pass
    for host in sorted(unanswered) if protocol.forwards else ():
        close(host)
    print("tried", number, flush=True)
    send(last)
    if not (server := acknowledger(begin + HEAD_START)):
        for host in hosts:
            if host != last:
                send(host)
        server = acknowledger(begin + interval)
    if server:
        last = server
        print("acknowledged", number, flush=True)
