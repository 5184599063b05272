"""in_force.py CONCLAVE DATABASE…: prints in how many runs each invariant of each algorithm was in force.

Fails if that is too rare: an invariant that is always excused, or never declared, finds no bug.
"""
import json
import re
import sqlite3
import subprocess
import sys
from collections import Counter, defaultdict
from contextlib import closing
from pathlib import Path
from typing import Any

RUNS_MIN = {"raft": 100, "bully": 100, "lease": 100, "lock": 100}  # 1 for the others
ROOT = Path(__file__).resolve().parents[3]


def answer(conclave: str, *arguments: str) -> Any:
    return json.loads(subprocess.check_output([conclave, *arguments, "--json"]))


def can_declare(conclave: str, algorithm: str) -> set[str]:
    """`describe` lacks what only some options declare, and the swarm may never draw those. The source code names them."""
    properties = dict(re.findall(r'\{(?!ASSUMES)([A-Z_]+), "(\w+)"', (ROOT / "sim/observe/properties.c").read_text()))
    files = [*ROOT.glob(f"algorithms/**/{algorithm}/*.c")] or [*ROOT.glob(f"algorithms/**/{algorithm}.c")]
    assert properties
    source = "".join(file.read_text() for file in files)  # none for a shipped plug-in
    words = set(re.findall(r"\w+", re.sub(r"/\*.*?\*/", "", source, flags=re.DOTALL)))
    names = {name for constant, name in properties.items() if constant in words}
    if "election_safety" in names:
        names.add("lock_token_increases")  # as in properties_guaranteed()
    return names | set(answer(conclave, "describe", algorithm)["invariants"])


def main(conclave: str, *databases: str) -> int:
    runs: Counter[str] = Counter()
    in_force: dict[str, Counter[str]] = defaultdict(Counter)
    for path in databases:
        with closing(sqlite3.connect(path)) as database:
            for algorithm, names in database.execute("SELECT algorithm, invariants_in_force FROM run JOIN conclave_summary ON run_id = id"):
                runs[algorithm] += 1
                in_force[algorithm].update(names.split(","))

    failures = []
    for algorithm in (entry["name"] for entry in answer(conclave, "list", "algorithms")["algorithms"]):
        print(f"\n{algorithm}: in force, of {runs[algorithm]} runs")
        needed = RUNS_MIN.get(algorithm, 1)
        for name in sorted(can_declare(conclave, algorithm)):
            count = in_force[algorithm][name]
            print(f"  {name:22}{count:6}{100 * count / max(runs[algorithm], 1):5.0f} %")
            if count < needed:
                failures.append(f"{algorithm}: {name} was in force in {count} runs, and needs {needed}")
    for failure in failures:
        print(failure)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
