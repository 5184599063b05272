"""needed.py CONCLAVE: all commands name the faults that a safety problem needs, and no other one.

`tune` judges many seeds, so these problems occur with every seed."""
import re
import sys
import tempfile
from pathlib import Path
from typing import Any

from clusters import Cluster
from inquiry import FILE, Inquiry
from rules import ONE_JOB, needed_entries_agree

LEASE = {"algorithm": "lease", "duration": "4m", "cluster": {"nodes": 2}, "workload": {"interval": "250ms", "guard": "none"}}
HARMLESS = {"at": "23s", "for": "1s", "pause": "follower"}
BLOCK = {"at": "131s", "for": "40s", "block": {"from": "leader", "to": "s1"}}
# The faults, and the entries that are needed.
CASES: list[tuple[list[dict[str, Any]], set[int]]] = [
    ([HARMLESS, {"at": "37s", "clock_drift": "leader", "to": "-40%"}, BLOCK], {1, 2}),
    ([HARMLESS, {"at": "131s", "for": "40s", "pause": "leader"}], {1}),
]


def examine(program: str, faults: list[dict[str, Any]], needed: set[int]) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        q = Inquiry(program, Path(folder), Cluster(1, [], [], {}, {}, set(), {**LEASE, "faults": faults}))
        (q.folder / FILE).write_text(q.cluster.text(), encoding="utf-8")
        found = needed_entries_agree(q)
        q.expect("why names the needed entries", found == needed, f"it names {found}")
        tune = q.json("tune", *ONE_JOB)
        cause = tune.data["answer"].partition("Cause:")[2].partition("Fix:")[0]
        # It has no numbers for the entries, but each one has a time of its own.
        named = {i for i, fault in enumerate(faults) if re.search(rf"\b{fault['at'][:-1]} s", cause)}
        q.expect("tune names the same entries", named == needed, f"it says: {cause}", tune)
    return list(q.problems.values())


def main() -> int:
    problems = [problem for case in CASES for problem in examine(str(Path(sys.argv[1]).resolve()), *case)]
    for problem in problems:
        print(problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
