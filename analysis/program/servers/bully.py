"""The Bully election with blocking sockets and threads. It knows nothing about Conclave.

Usage: python3 bully.py MY_HOST HOST,HOST,...    (the last host that is up becomes the leader)
"""

import random
import socket
import sys
import threading

ME, HOSTS, PORT = sys.argv[1], sys.argv[2].split(","), 5000
LOWER, HIGHER = HOSTS[: HOSTS.index(ME)], HOSTS[HOSTS.index(ME) + 1 :]
leader = ""
wants_election, announced = threading.Event(), threading.Event()


def call(host: str, request: str) -> bool:
    try:
        with socket.create_connection((host, PORT), timeout=1) as peer:
            peer.sendall(f"{request} {ME}\n".encode())
            return peer.recv(100) == b"OK"
    except OSError:
        return False


def set_leader(host: str) -> None:
    global leader
    if host != leader:
        print("I am the leader" if host == ME else f"the leader is {host}")
    leader = host


def elect() -> None:
    global leader
    if leader != ME:
        print("starting an election")
        leader = ""
    announced.clear()
    if [host for host in HIGHER if call(host, "ELECTION")]:
        announced.wait(5)
        return
    set_leader(ME)
    for host in LOWER:
        call(host, "LEADER")


def answer(peer: socket.socket) -> None:
    with peer, peer.makefile() as lines:
        words = lines.readline().split()
        peer.sendall(b"OK")
    if words[:1] == ["ELECTION"]:
        wants_election.set()
    elif words[:1] == ["LEADER"]:
        set_leader(words[1])
        announced.set()


def serve() -> None:
    with socket.create_server((ME, PORT)) as server:
        while True:
            threading.Thread(target=answer, args=(server.accept()[0],), daemon=True).start()


threading.Thread(target=serve, daemon=True).start()
while True:
    is_asked = wants_election.wait(random.uniform(0.8, 1.2))
    wants_election.clear()
    if is_asked or not leader or (leader != ME and not call(leader, "PING")):
        elect()
