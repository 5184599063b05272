"""Raft's election among three nodes, over UDP on localhost. It knows nothing about Conclave.

Usage: python3 plain_raft.py ID [--forget]    (ID is 1, 2 or 3; with --forget, a node stores nothing)
"""

import json
import os
import random
import select
import socket
import sys
import time

ME, FORGETS = int(sys.argv[1]), "--forget" in sys.argv
PEERS = [node for node in (1, 2, 3) if node != ME]
STATE = f"state-{ME}.json"


class Node:
    def __init__(self) -> None:
        self.term, self.vote, self.role, self.due = 0, 0, "follower", 0.0
        if os.path.exists(STATE):
            with open(STATE) as file:
                self.term, self.vote = json.load(file)
        self.socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.bind(("127.0.0.1", 7000 + ME))
        self.become("follower")

    def store(self, term: int, vote: int) -> None:
        self.term, self.vote = term, vote
        if FORGETS:
            return
        with open(STATE + ".new", "w") as file:
            json.dump([term, vote], file)
            file.flush()
            os.fsync(file.fileno())
        os.replace(STATE + ".new", STATE)

    def become(self, role: str) -> None:
        if role != self.role or role == "candidate":
            print(f"node {ME} became {role} in term {self.term}", flush=True)
        self.role = role
        self.due = time.monotonic() + (0 if role == "leader" else random.uniform(0.3, 0.6))

    def send(self, kind: str, peers: list[int]) -> None:
        message = json.dumps({"kind": kind, "term": self.term, "from": ME}).encode()
        for peer in peers:
            self.socket.sendto(message, ("127.0.0.1", 7000 + peer))

    def on_message(self, kind: str, term: int, sender: int) -> None:
        if term > self.term:
            self.store(term, 0)
            self.become("follower")
        if term < self.term:
            self.send("outdated", [sender])
        elif kind == "request_vote" and self.vote in (0, sender):
            self.store(term, sender)
            self.become("follower")
            self.send("vote", [sender])
        elif kind == "vote" and self.role == "candidate":
            self.become("leader")  # with its own vote, that is two of three
        elif kind == "heartbeat":
            self.become("follower")

    def on_timer(self) -> None:
        if self.role == "leader":
            self.send("heartbeat", PEERS)
            self.due = time.monotonic() + 0.1
        else:
            self.store(self.term + 1, ME)
            self.become("candidate")
            self.send("request_vote", PEERS)


node = Node()
while True:
    if select.select([node.socket], [], [], max(0, node.due - time.monotonic()))[0]:
        message = json.loads(node.socket.recv(1000))
        node.on_message(message["kind"], message["term"], message["from"])
    else:
        node.on_timer()
