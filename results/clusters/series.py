"""Series of failovers under Conclave, in the order of the real trials: the same scripted test runs a program or a model."""
import csv
import sqlite3
import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from core import ACTIONS, CUT
from systems import cluster_of

ROOT = Path(__file__).resolve().parents[2]
SAMPLES = ROOT / "results/real/native.csv"
FAULTS = {"kill": "kill", "stop": "stop", "freeze": "pause", CUT: "isolate"}
FAILOVERS = """
    SELECT ((SELECT min(begin_ns) FROM leadership
             WHERE run_id = run.id AND begin_ns > fault.begin_ns AND node != fault.target) - fault.begin_ns) / 1e6, entry
    FROM run JOIN fault ON run_id = run.id WHERE variant = ? ORDER BY seed, number"""


class Series(NamedTuple):
    cluster: str  # its name in systems.py; the driver of that cluster decides the waits
    rounds: int  # how often a run repeats the actions; 0: each action has runs of its own, with one fault
    runs: int = 1
    actions: tuple[str, ...] = ACTIONS
    start: float = 0  # seconds from the first election until the cluster is complete
    recovery: float = 0  # seconds from the end of a fault until it is complete again
    healthy: str = "leaders == 1"


class Failover(NamedTuple):
    action: str
    time: float  # milliseconds until another server leads


def times_of(failovers: list[Failover], *actions: str) -> list[float]:
    return [time for action, time in failovers if action in actions]


def network_of(cluster: str) -> str:
    return next(line for line in scenario_of(cluster).splitlines() if line.startswith("network:"))


def scenario_of(cluster: str) -> str:
    return (ROOT / f"scenarios/clusters/{cluster.split('-')[0]}.yaml").read_text(encoding="utf8")


def steps_of(series: Series, actions: Sequence[str]) -> list[str]:
    """Follows core.Cluster.trial(). A measured fault has the name oldN."""
    cluster = cluster_of(series.cluster)
    steps: list[str] = []
    for number, action in enumerate(actions):
        old = f"old{number}"
        rest = 1000 * (cluster.rest + (series.recovery if number else series.start))
        grace = f", grace: {1000 * cluster.shutdown:.0f}ms" if action == "stop" else ""
        steps += [f"{{wait: {series.healthy}, within: 120s}}", f"{{wait: {rest:.0f}ms..{rest + 1000 * cluster.period:.0f}ms}}",
                  f"{{{FAULTS[action]}: leader, as: {old}{grace}}}", f"{{wait: leader != {old}, within: 120s}}"]
        if number == len(actions) - 1:
            break
        if action == CUT:
            # nft needs some milliseconds to start. Without them, the repair coincides with a timer of Kafka's new leader.
            steps.append(f"{{wait: {1000 * cluster.heal_after + 10:.0f}ms}}")
        elif action != "freeze":
            steps.append(f"{{wait: {old}.role == none, within: 120s}}")
        elif cluster.thaw_after is not None:
            steps.append(f"{{wait: {1000 * cluster.thaw_after:.0f}ms}}")
        else:
            steps += [f"{{kill: {old}, as: dead{number}}}", f"{{end: dead{number}}}"]
        steps.append(f"{{end: {old}}}")
    return steps


def sweep(head: str, variants: dict[str, str], runs: int, query: str, command: Sequence[str]) -> dict[str, list[tuple]]:
    """What the query finds in the runs of each variant. A variant is the content of its `set`; `command` is as in run()."""
    lines = "".join(f"  - {{name: {name}, set: {{{changes}}}}}\n" for name, changes in variants.items())
    with tempfile.TemporaryDirectory() as folder:
        scenario, database = Path(folder, "series.yaml"), Path(folder, "runs.db")
        scenario.write_text(f"{head}\nvariants:\n{lines}", encoding="utf8")
        result = subprocess.run([command[0], "sweep", str(scenario), "--seeds", f"1..{runs}", "--jobs", "1", "--db", str(database),
                                 "--quiet", *command[1:]], capture_output=True, text=True, check=False)
        if result.returncode != 0:
            raise SystemExit(f"{head}\n{result.stdout}{result.stderr}")
        connection = sqlite3.connect(database)
        try:
            return {name: connection.execute(query, [name]).fetchall() for name in variants}
        finally:
            connection.close()


def run(series: Series, algorithm: str, command: Sequence[str]) -> list[Failover]:
    """`algorithm` has the lines of the scenario that choose it. `command` is Conclave, and further options."""
    orders = {"all": series.actions * series.rounds} if series.rounds else {action: (action,) for action in series.actions}
    steps = {name: steps_of(series, actions) for name, actions in orders.items()}
    # Conclave repeats the first run to check that a program is deterministic. The tests of the server files do that, so an
    # empty run goes first.
    variants = {"empty": "steps: [{wait: 1us}]"} | {name: f"steps: [{', '.join(own)}]" for name, own in steps.items()}
    head = f"cluster: {{nodes: 3}}\nsettle: 0s\n{algorithm}\n{network_of(series.cluster)}\nsteps: [{{wait: 1us}}]"
    found = sweep(head, variants, series.runs, FAILOVERS, command)
    failovers: list[Failover] = []
    for name, actions in orders.items():
        measured = {f"steps.{index}" for index, step in enumerate(steps[name]) if "as: old" in step}
        times = [time for time, entry in found[name] if entry in measured]
        if len(times) != len(actions) * series.runs or None in times:
            raise SystemExit(f"{series.cluster}: a fault had no failover")
        failovers += map(Failover, actions * series.runs, times)
    return failovers


def read_samples() -> dict[str, list[Failover]]:
    """The failovers of the real programs under Conclave, by the name of their series."""
    samples: dict[str, list[Failover]] = {}
    with SAMPLES.open(encoding="utf8", newline="") as lines:
        for row in csv.DictReader(lines):
            samples.setdefault(row["series"], []).append(Failover(row["action"], float(row["time"])))
    return samples
