"""A correct Raft election over UDP: vote.py ID [KEY=VALUE ...], with the IDs 1 to 3.

With `founder=ID`, that node founds the cluster and leads term 1. The others wait until it calls.
`bug=forgets` ignores the saved term. `count=FOLDER` adds its number of files to each message.
All other keys change only the log.
"""
import os, random, select, socket, sys, time

me, opt = int(sys.argv[1]), dict(a.split("=", 1) for a in sys.argv[2:])
peers, bug = [n for n in (1, 2, 3) if n != me], opt.get("bug")
state = open(f"state{me}", "a+")
out = open(f"{opt['log']}{me}.log", "a") if "log" in opt else sys.stdout
state.seek(0)
saved = [line for line in state if line.endswith("\n")]
term, vote = map(int, saved[-1].split()) if saved and bug != "forgets" else (0, 0)
tag = f" {len(os.listdir(opt['count']))}" if "count" in opt else ""
sock = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
sock.bind(("127.0.0.1", 7000 + me))


def say(key: str, default: str = "") -> None:
    if opt.get(key, default):
        level = f"\033[{opt['colour']}mINFO\033[0m" if "colour" in opt else "INFO"
        print(level, opt.get(key, default).replace("#", str(term)), file=out, flush=True)


def save() -> None:
    print(term, vote, file=state, flush=True)
    os.fsync(state.fileno())


def send(kind: str, *nodes: int) -> None:
    for n in nodes:
        sock.sendto(f"{kind} {term} {me}{tag}".encode(), ("127.0.0.1", 7000 + n))


def later() -> float:
    return time.monotonic() + random.uniform(0.5, 1.0)


role, due = "follower", later()
if term == 0 and opt.get("founder") == str(me):
    role, term, vote, due = "leader", 1, me, 0
    save()
    say("leads", "became leader in term #")
elif term == 0 and "founder" in opt:
    due += 1e6
while True:
    if not select.select([sock], [], [], max(0, due - time.monotonic()))[0]:
        if role == "leader":
            send("beat", *peers)
            due = time.monotonic() + 0.15
        else:
            role, term, vote, due = "candidate", term + 1, me, later()
            save()
            say("stands", "became candidate in term #")
            send("ask", *peers)
        continue
    kind, *numbers = sock.recv(99).decode().split()[:3]
    theirs, sender = map(int, numbers)
    if theirs > term or (theirs == term and kind == "beat"):
        if theirs > term:
            term, vote = theirs, 0
            save()
        if role != "follower":
            role, due = "follower", later()
            say("follows", "became follower in term #")
    if theirs < term:
        send("stale", sender)
    elif kind == "beat":
        due = later()
        say("beat")
    elif kind == "ask" and vote in (0, sender):
        vote, due = sender, later()
        save()
        send("yes", sender)
    elif kind == "yes" and role == "candidate":
        role, due = "leader", 0
        say("leads", "became leader in term #")
