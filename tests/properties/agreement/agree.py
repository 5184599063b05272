"""Draws clusters of all systems from seeds, and checks that the commands agree about each of them."""
import argparse
import json
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from clusters import Cluster, draw
from inquiry import FILE, Inquiry, Refused
from rules import QUICK, SLOW


def examine(program: str, cluster: Cluster, slow: bool) -> Inquiry:
    with tempfile.TemporaryDirectory() as folder:
        inquiry = Inquiry(program, Path(folder), cluster)
        (inquiry.folder / FILE).write_text(cluster.text(), encoding="utf-8")
        for check in QUICK + SLOW if slow else QUICK:
            try:
                check(inquiry)
            except Refused as refusal:
                inquiry.problems[str(refusal)] = str(refusal)
            except KeyError as key:
                inquiry.problems[check.__name__] = f"{check.__name__}: an answer lacks the key {key}"
    inquiry.answers.clear()
    return inquiry


def report(inquiry: Inquiry) -> None:
    seed = inquiry.cluster.seed
    print(f"seed {seed}: the commands disagree. To repeat: ./bootstrap agreement {seed}..{seed} 1")
    print(f"cat >{FILE} <<'END'\n{inquiry.cluster.text()}END")
    for problem in inquiry.problems.values():
        print(f"  {problem}")
    print(flush=True)


def seed_range(text: str) -> range:
    first, last = text.split("..")
    if int(first) > int(last):
        raise ValueError(text)
    return range(int(first), int(last) + 1)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda path: str(Path(path).resolve()))
    parser.add_argument("seeds", type=seed_range, help="FIRST..LAST")
    parser.add_argument("every", type=int, help="survive and tune run for the multiples of this number; 0: never")
    parser.add_argument("--jobs", type=int, default=1)
    asked = parser.parse_args()
    listed = json.loads(subprocess.check_output([asked.program, "list", "systems", "--json"]))
    systems = [system["name"] for system in listed["systems"]]
    slow = {seed for seed in asked.seeds if asked.every > 0 and seed % asked.every == 0}
    failed = 0
    checked: dict[str, int] = {}
    with ThreadPoolExecutor(asked.jobs) as pool:
        for inquiry in pool.map(lambda seed: examine(asked.program, draw(seed, systems), seed in slow), asked.seeds):
            for rule in inquiry.checked:
                checked[rule] = checked.get(rule, 0) + 1
            if inquiry.problems:
                failed += 1
                report(inquiry)
    for rule, count in sorted(checked.items()):
        print(f"{count:5} clusters: {rule}")
    print(f"{len(asked.seeds)} clusters, {len(slow)} of them with survive and tune: {failed} with a disagreement")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
