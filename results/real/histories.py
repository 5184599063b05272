"""Six histories of faults, which run against the model and the real program of each system."""
import csv
import os
import re
import runpy
import shutil
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "clusters"))

from series import network_of, scenario_of, sweep
from systems import cluster_of

NATIVE = runpy.run_path(str(HERE / "make-native"))
STORED = HERE / "histories.csv"
Stored = dict[tuple[str, str], list[dict[str, str]]]  # the rows of the programs' runs, by system and history
INTERVAL = 250  # milliseconds between two writes


class System(NamedTuple):
    seeds: int  # of the program
    heartbeat: float  # milliseconds
    version: str  # a shell command that prints it
    has_client: bool = True
    peer: str = "away"  # whom the leader cannot reach over the one-way link
    edits: tuple[tuple[str, str], ...] = ()  # of the server file, in addition to those of make-native


# A kubelet starts a scheduler again that has lost its lease. The model waits for one retry period.
KUBELET = (r"(?s)>\n  (kube-scheduler .*)(?=\nstart_spread)",
           r"""[sh, -c, 'trap "kill \\$!; wait; exit" TERM; while true; do \1 & wait $!; sleep 2; done']"""
           f"\nenvironment: {{PATH: '{os.environ['PATH']}'}}")
SYSTEMS = {  # by their names in make-native
    "etcd": System(10, 100, "etcd --version"),
    "zookeeper": System(10, 1000, "dpkg-query --show zookeeper"),
    "consul": System(10, 100, "consul version", edits=(("writes_survive", ""),)),
    "redis_sentinel": System(10, 1000, "redis-server --version", peer="store"),
    "mongodb": System(5, 2000, "mongod --version"),
    "kube_scheduler": System(5, 2000, "kube-scheduler --version", has_client=False, peer="store",
                             edits=(KUBELET, ("start_spread: 2s", ""))),  # the model restarts without a delay
    "patroni": System(5, 10000, "patroni --version", peer="store"),
    "kafka": System(5, 500, "ls servers/libs/kafka-raft-*", has_client=False),
}

LEADS = "wait: usable_leaders == 1, within: 180s"
ROLLOUTS = [step for number, node in enumerate(2 * ["n1", "n2", "n3"]) for step in (
    f"stop: {node}, as: down{number}, grace: GRACE", f"wait: down{number}.role == none, within: 180s", "wait: 1s",
    f"end: down{number}", LEADS, "wait: 4s..5s")]
# 40 s outlast each system's failover, and TCP's seventh retransmission. After 21 s, hashicorp/raft sleeps for 10 s between its attempts.
# The second fault of `follower` and `one-way` shows whether the node that was away is of use again.
HISTORIES = {
    "partition": ["isolate: all, as: cut", "wait: 40s", "end: cut", LEADS, "wait: 10s"],
    "follower": ["kill: follower, as: away", "wait: 22s..24s", "end: away", "wait: 2s", "kill: follower, as: other", "wait: 12s"],
    "rollouts": ROLLOUTS,
    "one-way": ["pick: follower, as: away", "block: {from: leader, to: PEER}, as: link", "wait: 25s", "end: link", LEADS, "wait: 5s",
                "pause: follower, as: other", "wait: 25s"],
    "successor": ["kill: leader, as: old", "wait: leader != old, within: 180s", "kill: leader", "end: old", LEADS, "wait: 10s"],
    "pause": ["pause: leader, as: old", "wait: 40s", "end: old", LEADS, "wait: 10s"],
}
# Nobody can prevent the outage during the partition, so it counts from the repair.
OUTCOMES = """
    SELECT (SELECT value FROM metric WHERE run_id = run.id AND name = 'leader_changes'),
           (SELECT total(max(0, end_ns - max(begin_ns, since))) / 1e6 FROM {outages} WHERE run_id = run.id)
    FROM run JOIN (SELECT run_id, min(iif(kind = 'isolate', end_ns, begin_ns)) AS since FROM fault GROUP BY run_id) ON run_id = run.id
    WHERE variant = ? ORDER BY seed"""


class Outcome(NamedTuple):
    changes: float  # of the leader
    outage: float  # milliseconds without writes, or without a usable leader if there is no client


def steps_of(name: str, history: str) -> str:
    cluster = cluster_of(name)
    rest = 1000 * (cluster.rest + NATIVE["PROGRAMS"][name].series.start)
    steps = [LEADS, f"wait: {rest:.0f}ms..{rest + 1000 * cluster.period:.0f}ms", *HISTORIES[history]]
    text = ", ".join(f"{{{step}}}" for step in steps)
    return f"steps: [{text}]".replace("PEER", SYSTEMS[name].peer).replace("GRACE", f"{1000 * cluster.shutdown:.0f}ms")


def head_of(name: str, is_model: bool) -> str:
    lines = ["cluster: {nodes: 3}", "settle: 0s", network_of(name)]
    if not is_model:
        return "\n".join([*lines, f"algorithm: real_{NATIVE['PROGRAMS'][name].server}"])
    if SYSTEMS[name].has_client:
        lines.append(f"workload: {{interval: {INTERVAL}ms, timeout: {INTERVAL}ms}}")
    model = re.findall(r"(?ms)^system:.*?(?=\nnetwork:)", scenario_of(name))[0]  # with the system's settings
    return "\n".join([*lines, model.replace("consul: {", "consul: {cleanup_dead_servers: false, cap_heartbeat_backoff: false, ")])


def command_of(name: str, folder: str) -> list[str]:
    """Conclave with the program of make-native, and with history_client.py instead of its own client."""
    system, program = SYSTEMS[name], NATIVE["PROGRAMS"][name]
    edits = [*program.edits, *system.edits, NATIVE["NO_CLIENT"]]
    if system.has_client:
        edits.append((r"(?m)^logs:", "client:\n  command: /usr/bin/python3 -I ${here}/history_client.py "
                      f"{program.server} ${{nodes:${{address}}}} {INTERVAL}\nlogs:"))
    command: list[str] = NATIVE["command_of"](program._replace(edits=edits), folder)
    shutil.copy(HERE / "history_client.py", Path(folder, "servers"))
    return command


def outcomes(name: str, history: str, seeds: int, command: Sequence[str]) -> list[Outcome]:
    """`command` is Conclave and its options: with --program for the program, and without it for the model."""
    # As in series.run(), an empty run goes first.
    variants = {"empty": "steps: [{wait: 1us}]", history: steps_of(name, history)}
    query = OUTCOMES.format(outages="conclave_write_outage" if SYSTEMS[name].has_client else "outage")
    head = head_of(name, "--program" not in command) + "\nsteps: [{wait: 1us}]"
    return [Outcome(*row) for row in sweep(head, variants, seeds, query, command)[history]]


def read_stored() -> Stored:
    stored: Stored = {}
    with STORED.open(encoding="utf8", newline="") as lines:
        for row in csv.DictReader(lines):
            stored.setdefault((row["system"], row["history"]), []).append(row)
    return stored
