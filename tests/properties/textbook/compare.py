"""Compares Raft, Bully and the lease with their textbook versions, by the distributions of their results."""
import argparse
import json
import sqlite3
import subprocess
import sys
from collections import Counter
from contextlib import closing
from pathlib import Path
from statistics import fmean
from tempfile import TemporaryDirectory
from typing import NamedTuple

from grid import ALGORITHMS, Cell, cells
from samples import differ


def metric(name: str) -> str:
    return f"(SELECT value FROM metric WHERE run_id = run.id AND name = '{name}')"


def sent(*kinds: str) -> str:
    return f"(SELECT total(sent) FROM traffic WHERE run_id = run.id AND message IN {kinds})"


VALUES = {
    "failover time": f"coalesce({metric('failover_time.mean')}, 0)",
    "unavailability": f"1 - {metric('availability')}",
    "time with two leaders": metric("leader_overlap_time"),
    # A leader that goes on in a new term has a new row, but is no new leader.
    "leaderships": """(SELECT count(*) FROM leadership WHERE run_id = run.id AND (node, begin_ns) NOT IN
                       (SELECT node, end_ns FROM leadership WHERE run_id = run.id AND end_ns > begin_ns))""",
    "elections": metric("elections"),
    "leader changes": metric("leader_changes"),
    "messages": "messages",
    "votes, claims or writes": sent("RequestVote", "RequestVoteResponse", "Election", "Answer", "Coordinator",
                                    "CreateLease", "UpdateLease"),
    "heartbeats or reads": sent("AppendEntries", "Heartbeat", "GetLease"),
}


class Samples(NamedTuple):
    model: list[float]
    textbook: list[float]


class Choice(NamedTuple):
    """A deliberate difference. It counts only while `conclave describe` has its words."""
    algorithm: str
    words: str
    values: tuple[str, ...]
    ratio: tuple[float, float]  # the bounds of the model's mean, as multiples of the textbook's

    def explains(self, value: str, samples: Samples) -> bool:
        low, high = (bound * fmean(samples.textbook) for bound in self.ratio)
        return value in self.values and low <= fmean(samples.model) <= high


CHOICES = [
    Choice("raft", "repairs a follower's log at once", ("messages", "heartbeats or reads"), (1, 1.15)),
    Choice("bully", "refuse an outdated term", ("messages",), (1, 1.3)),
]


def measure(conclave: Path, cell: Cell, seeds: range) -> dict[str, Samples]:
    """The plug-ins are in the working directory."""
    with TemporaryDirectory() as folder:
        scenario, database = Path(folder, "cell.yaml"), Path(folder, "cell.db")
        scenario.write_text(json.dumps(cell.scenario()))
        done = subprocess.run([conclave, "sweep", scenario, "--plugin", f"./{cell.algorithm}.so", "--db", database,
                               "--seeds", f"{seeds[0]}..{seeds[-1]}", "--max-events", "5000000", "--quiet"],
                              capture_output=True, text=True, check=False)
        if done.returncode != 0:
            sys.exit(f"FAIL {cell}\n{scenario.read_text()}\n{done.stdout}{done.stderr}")
        query = f"SELECT {', '.join(VALUES.values())} FROM run WHERE variant = ? AND outcome = 'completed'"
        with closing(sqlite3.connect(database)) as connection:
            sides = [connection.execute(query, [side]).fetchall() for side in Samples._fields]
    if any(len(rows) != len(seeds) for rows in sides):
        sys.exit(f"FAIL {cell}: some runs did not complete")
    return {value: Samples(*([row[column] for row in rows] for rows in sides)) for column, value in enumerate(VALUES)}


def stated_choices(conclave: Path, algorithm: str) -> list[Choice]:
    description = " ".join(subprocess.check_output([conclave, "describe", algorithm], text=True).split())
    return [choice for choice in CHOICES if choice.algorithm == algorithm and choice.words in description]


def judge(value: str, samples: Samples, choices: list[Choice]) -> str:
    if not differ(*samples):
        return "agree"
    return "by choice" if any(choice.explains(value, samples) for choice in choices) else "FAIL"


def compare(conclave: Path, cell: Cell, choices: list[Choice]) -> list[str]:
    """Returns the verdict of each value, and prints the differences."""
    runs = cell.runs()
    retest: dict[str, Samples] | None = None
    verdicts = []
    for value, samples in measure(conclave, cell, range(1, runs + 1)).items():
        verdict = judge(value, samples, choices)
        if verdict == "FAIL":  # among thousands of values, one may differ by chance, but not again with new seeds
            retest = retest or measure(conclave, cell, range(runs + 1, 4 * runs + 1))
            samples = retest[value]
            verdict = judge(value, samples, choices)
        if verdict != "agree":
            print(f"{verdict}: {cell}: {value}: model {fmean(samples.model):.5g}, "
                  f"textbook {fmean(samples.textbook):.5g}", flush=True)
        verdicts.append(verdict)
    if "FAIL" in verdicts:
        print(f"  scenario: {json.dumps(cell.scenario())}")
    return verdicts


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("conclave", type=Path)
    parser.add_argument("--all", action="store_true", help="the whole grid instead of a sample")
    parser.add_argument("--only", choices=ALGORITHMS)
    arguments = parser.parse_args()
    failed = False
    for algorithm in [arguments.only] if arguments.only else ALGORITHMS:
        grid = cells(algorithm, arguments.all)
        choices = stated_choices(arguments.conclave, algorithm)
        counts: Counter[str] = Counter()
        for cell in grid:
            counts.update(compare(arguments.conclave, cell, choices))
            if counts["FAIL"] and not arguments.all:
                return 1  # a bug can make the large clusters very slow
        print(f"{algorithm}: {len(grid)} cells, {sum(counts.values())} values: {counts['agree']} agree, "
              f"{counts['by choice']} differ by a stated choice, {counts['FAIL']} are unexplained", flush=True)
        failed |= counts["FAIL"] > 0
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
