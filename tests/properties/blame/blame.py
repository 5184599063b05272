#!/usr/bin/env python3
"""blame.py CONCLAVE FIRST..LAST: is the first cause of `why` the fault that costs the most downtime?

Each seed draws a scenario with two or three entries under `faults`, of different kinds. The truth comes from `run`, on
files that lack one entry each, so it does not depend on the counterfactual runs of `why`. A case counts if one entry
explains at least 70 % of at least 5 s of downtime, no other one explains over 30 %, and the run has no safety problem.
The status is 0 if `why` is right in at least 97 % of these cases.
"""
import json
import random
import subprocess
import sys
from dataclasses import dataclass, replace
from typing import Any

KINDS = ("crash", "disk_stall", "isolate", "latency", "loss", "partition", "pause")
# The head of a scenario, and about its election timeout in seconds.
CLUSTERS = (("algorithm: raft\nraft: {election_timeout: 150ms..200ms, pre_vote: false}", 0.3), ("algorithm: raft", 0.3),
            ("system: etcd", 1.5), ("algorithm: bully", 2.0), ("algorithm: lease", 8.0))
SAFETY_HARMS = {"broken_promise", "two_writers", "lost_writes"}
DOWNTIME_MIN = 5.0
GOAL = 0.97


@dataclass(frozen=True)
class Case:
    seed: int
    head: str
    entries: tuple[str, ...]

    def text(self) -> str:
        return self.head + "".join(self.entries)

    def without(self, index: int) -> "Case":
        return replace(self, entries=self.entries[:index] + self.entries[index + 1:])


def draw_entry(kind: str, draws: random.Random, timeout: float) -> str:
    if draws.random() < 0.5:
        when = f"at: {draws.randint(40, 200) * timeout:.1f}s, for: {draws.randint(20, 150) * timeout:.1f}s"
    else:
        when = f"every: {draws.randint(60, 120) * timeout:.1f}s, for: {draws.randint(3, 8) * timeout:.1f}s"
    values = {
        "latency": f"{timeout * 0.7:.2f}s..{timeout * 1.7:.2f}s",
        "loss": f"{draws.choice([70, 80, 90])}%",
        "crash": draws.choice(["leader", "majority", "n3"]),
        "pause": draws.choice(["leader", "majority", "n2"]),
        "isolate": draws.choice(["leader", "n3", "follower"]),
        "partition": "[[n1, n2], [n3, n4], [n5]]",
        "disk_stall": "all",
    }
    return f"  - {{{when}, {kind}: {values[kind]}}}\n"


def draw_case(seed: int) -> Case:
    draws = random.Random(seed)
    cluster, timeout = draws.choice(CLUSTERS)
    head = f"{cluster}\ncluster: {{nodes: 5}}\nduration: {400 * timeout:.0f}s\nnetwork: {{latency: 2ms..8ms}}\nfaults:\n"
    kinds = draws.sample(KINDS, draws.choice([2, 3]))
    return Case(seed, head, tuple(draw_entry(kind, draws, timeout) for kind in kinds))


def ask(program: str, command: str, case: Case, *options: str) -> Any:
    done = subprocess.run([program, command, "-", "--seed", str(case.seed), "--json", *options], input=case.text(),
                          capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        sys.exit(f"seed {case.seed}: `{command}` ended with status {done.returncode}\n{done.stderr}{case.text()}")
    return json.loads(done.stdout)


def downtime(run: Any) -> float:
    return float(sum(o["end_ns"] - o["begin_ns"] for o in run["outages"] if o["cause"] != "startup")) / 1e9


def costliest_entry(program: str, case: Case) -> int | None:
    """None if the case does not count."""
    run = ask(program, "run", case)
    whole = downtime(run)
    if whole < DOWNTIME_MIN or any(harm["harm"] in SAFETY_HARMS for harm in run["harms"]):
        return None
    saved = [whole - downtime(ask(program, "run", case.without(i))) for i in range(len(case.entries))]
    second, most = sorted(saved)[-2:]
    return saved.index(most) if most >= 0.7 * whole and second <= 0.3 * whole else None


def main() -> int:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    program = sys.argv[1]
    first, last = (int(end) for end in sys.argv[2].split(".."))
    counted = right = 0
    for case in map(draw_case, range(first, last + 1)):
        index = costliest_entry(program, case)
        if index is None:
            continue
        counted += 1
        named = [cause["entry"] for cause in ask(program, "why", case, "--no-advice")["causes"]]
        if named[:1] == [f"faults.{index}"]:
            right += 1
        else:
            print(f"seed {case.seed}: faults.{index} costs the most, but `why` ranks {named}\n{case.text()}", flush=True)
    print(f"{right} of {counted} begin with the costliest fault")
    return 0 if counted > 0 and right >= GOAL * counted else 1


if __name__ == "__main__":
    sys.exit(main())
