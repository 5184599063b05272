"""voter.py INDEX ADDRESS,… [forgets]: Raft's election over UDP, with coloured logs. It stores nothing.

With `forgets`, a heartbeat clears the vote. Each node campaigns once, INDEX + 1 seconds after its start.
"""
import select
import socket
import sys
import time

me, peers = int(sys.argv[1]), sys.argv[2].split(",")
link = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
link.bind((peers[me], 7000))
vote, votes, due = -1, 1, time.monotonic() + me + 1


def send(word: str, *receivers: int) -> None:
    for receiver in receivers or set(range(len(peers))) - {me}:
        link.sendto(f"{word} {me}".encode(), (peers[receiver], 7000))


while True:
    if not select.select([link], [], [], max(0, due - time.monotonic()))[0]:
        vote, due = me, due + 1000
        send("ask")
        continue
    kind, sender = link.recv(99).decode().split()
    due += 1000
    if kind == "ask":
        send("yes" if vote < 0 else "no", int(sender))
        vote = int(sender) if vote < 0 else vote
    elif kind == "yes":
        votes += 1
        if votes == len(peers) // 2 + 1:
            print("\033[1;31mI lead term 1\033[0m", flush=True)
            send("beat")
    elif kind == "beat" and "forgets" in sys.argv:
        vote = -1
