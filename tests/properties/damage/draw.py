"""draw.py CONCLAVE SERVER_FILE FIRST..LAST: runs a real server under drawn faults, and keeps what it printed.

An incident depends only on its number. It becomes NAME-NUMBER.log.gz in the current folder, with a section for each
log. The last section, truth.json, says what happened in the run. drawn.py judges `conclave logs` by such files.
"""

import gzip
import json
import random
import re
import sqlite3
import subprocess
import sys
import tempfile
from contextlib import closing
from pathlib import Path
from typing import Any

DURATION = 60
WAIT_MIN = 0.1  # seconds; a healthy network is faster
KINDS = ["kill", "kill", "crash", "stop", "pause", "isolate", "block"]  # no client writes, so a slow disk would have no effect
PACKET = re.compile(r"^(\S+) #\d+ <#\d+ (\w+) (sent|delivered) (\w+) TCP-segment kind=(\w+) from_port=(\d+) \S+ connection=(\d+)(.*)",
                    re.MULTILINE)

Spans = dict[str, list[list[float]]]


def draw_fault(chance: random.Random, kind: str, has_sentinels: bool) -> str:
    target = chance.choice(["leader", "follower"])
    if kind == "block":
        target = chance.choice(["{from: leader, to: follower}", "{from: follower, to: leader}"])
    elif has_sentinels and chance.random() < 0.2:
        target = f"s{chance.randint(1, 3)}"
    length = f"for: {chance.randint(4000, 25000)}ms, " if chance.random() < 0.85 else ""
    return f"{{at: {chance.randint(15000, 40000)}ms, {length}{kind}: {target}}}"


def draw_scenario(number: int, algorithm: str) -> str:
    chance = random.Random(number)
    has_sentinels = algorithm == "real_sentinel"
    kinds = chance.choices(KINDS, k=chance.choice([1, 2, 2, 3]))
    faults = [draw_fault(chance, kind, has_sentinels) for kind in kinds]
    nodes = 3 if algorithm == "real_zookeeper" else chance.choice([3, 3, 3, 3, 5])  # its zoo.cfg lists three
    # Only with `tcp` does a killed process close its connections.
    transport = ", transport: tcp" if "kill" in kinds else ""
    return (f"duration: {DURATION}s\nalgorithm: {algorithm}\ncluster: {{nodes: {nodes}}}\n"
            f"network: {{latency: 1ms..3ms{transport}}}\ndisk: {{sync: 1ms}}\nfaults: [{', '.join(faults)}]\n")


def find_spans(trace: str, begins: str, ends: str) -> Spans:
    """For each node, the times from one kind of event to the other."""
    spans: Spans = {}
    for at, node, event in re.findall(rf"^(\S+) (?:<?#\d+ )*([ns]\d) ({begins}|{ends})\b", trace, re.MULTILINE):
        own = spans.setdefault(node, [])
        is_open = bool(own) and own[-1][1] == DURATION
        if event == begins and not is_open:
            own.append([round(float(at), 3), DURATION])
        elif event != begins and is_open:
            own[-1][1] = round(float(at), 3)
    return {node: own for node, own in spans.items() if own}


def find_waits(trace: str) -> Spans:
    """For "n1 n2", the times in which a connection of the two waited for a packet. TCP waits longer after each loss, so
    this goes on after a cut. A wait ends when the packet arrives, or when one side closes the connection."""
    waiting: dict[str, dict[str, tuple[float, float]]] = {}  # by connection and packet: the first and the last attempt
    closed: set[str] = set()
    waits: Spans = {}

    def end_wait(connection: str, begin: float, end: float) -> None:
        if end - begin > WAIT_MIN:
            waits.setdefault(connection.rsplit(" ", 1)[0], []).append([round(begin, 3), round(end, 3)])

    for time, node, verb, peer, kind, port, number, rest in PACKET.findall(trace):
        at, connection = float(time), f"{min(node, peer)} {max(node, peer)} {number}"
        packets = waiting.setdefault(connection, {})
        packet = f"{kind} {port} {re.findall(r'offset=(.*?) ', rest)[:1]}"
        if kind == "reset" or "fin=true" in rest:
            closed.add(connection)
            for begin, _ in waiting.pop(connection).values():
                end_wait(connection, begin, at)
        elif verb == "delivered" and packet in packets:
            end_wait(connection, packets.pop(packet)[0], at)
        elif verb == "sent" and connection not in closed and (kind == "syn" or "bytes=" in rest):
            packets[packet] = (packets.get(packet, (at, at))[0], at)
    for connection, packets in waiting.items():
        for begin, last in packets.values():  # the sender has given up silently, before its next attempt
            end_wait(connection, begin, min(DURATION, last + (last - begin) + 1))
    return {pair: merge(spans) for pair, spans in sorted(waits.items())}


def merge(spans: list[list[float]]) -> list[list[float]]:
    merged: list[list[float]] = []
    for begin, end in sorted(spans):
        if merged and begin <= merged[-1][1]:
            merged[-1][1] = max(merged[-1][1], end)
        else:
            merged.append([begin, end])
    return merged


def read_truth(scenario: str, trace: str, database: str) -> dict[str, Any]:
    with closing(sqlite3.connect(database)) as db:
        return {"scenario": scenario,
                "faults": db.execute("SELECT kind, target, begin_ns / 1e9, end_ns / 1e9 FROM fault WHERE hit").fetchall(),
                "leaders": db.execute("SELECT node, begin_ns / 1e9, end_ns / 1e9 FROM leadership ORDER BY 2").fetchall(),
                "outages": db.execute("SELECT begin_ns / 1e9, end_ns / 1e9 FROM outage").fetchall(),
                "lives": find_spans(trace, "prints", "crashed"), "pauses": find_spans(trace, "paused", "resumed|crashed"),
                "waits": find_waits(trace)}


def run_server(conclave: str, server: Path, scenario: str, seed: int) -> str:
    """The log of each node, and the truth, as `tail` joins files."""
    with tempfile.TemporaryDirectory() as folder:
        run = subprocess.run([conclave, "run", "-", "--program", str(server), "--program-timeout", "300s", "--seed", str(seed),
                              "--trace", "-", "--quiet", "--db", f"{folder}/run.db"],
                             input=scenario, capture_output=True, text=True, check=False)
        if run.returncode != 0:
            sys.exit(f"incident {seed}: {run.stderr}")
        truth = read_truth(scenario, run.stdout, f"{folder}/run.db")
    logs: dict[str, list[str]] = {}
    for node, text in re.findall(r"^\S+ (\w+) prints (?!conclave: )(.*\n)", run.stdout, re.MULTILINE):
        logs.setdefault(node, []).append(text)
    sections = [f"==> {node}.log <==\n{''.join(lines)}" for node, lines in sorted(logs.items())]
    return f"{''.join(sections)}==> truth.json <==\n{json.dumps(truth)}\n"


def main() -> None:
    conclave, server = sys.argv[1], Path(sys.argv[2])
    first, last = map(int, sys.argv[3].split(".."))
    algorithm = re.findall(r"^name: (\w+)", server.read_text(encoding="utf-8"), re.MULTILINE)[0]
    for number in range(first, last + 1):
        text = run_server(conclave, server, draw_scenario(number, algorithm), number)
        Path(f"{server.stem}-{number}.log.gz").write_bytes(gzip.compress(text.encode(), mtime=0))


if __name__ == "__main__":
    main()
