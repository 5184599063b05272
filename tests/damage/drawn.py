"""drawn.py CONCLAVE judge FILE… | CONCLAVE draw SERVER_FILE FIRST..LAST [--keep]: `logs` against a known truth.

`draw` runs a real server under drawn faults, and gives its output to `conclave logs`. The run is the truth. An incident
depends only on its number. Those with a false story, or all with --keep, stay in the current folder as NAME.log.gz,
whose last section is the truth. `judge` reads such files.
"""

import gzip
import json
import random
import re
import sqlite3
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Iterator

from truth import instant

Files = dict[str, str]

ZERO = instant("2000-01-01T00:00:00Z")  # of the simulated clock
DURATION = 60
NEAR = 0.3  # seconds between an event and its line
START = 2.5  # from the start of a process to its line about that
LAG = 13.0  # peers notice the end of a fault so late, because TCP waits longer after each loss
ENDS_PROCESS = ("kill", "crash", "stop")
CUTS = ("isolate", "block")
# A cause, and the faults of the old leader that make it true.
CAUSES = {"stop": ["stop"], "crash": ["kill", "crash"], "exit": ENDS_PROCESS, "transfer": ["stop"], "disk_stall": ["disk_stall"]}
# What `possible_faults` must list for a fault of the old leader.
POSSIBLE = {"pause": "pause", "isolate": "cut", "block": "cut", "disk_stall": "disk_stall",
            "crash": "crash", "kill": "crash", "stop": "crash"}


@dataclass
class Fault:
    kind: str
    members: list[str]  # of a block: the sender and the receiver
    begin: float
    end: float

    def touches(self, begin: float, end: float) -> bool:
        return self.begin <= end and begin <= self.end


def draw_scenario(number: int, algorithm: str) -> str:
    chance = random.Random(number)
    kinds = chance.choices(["kill", "kill", "crash", "stop", "pause", "isolate", "block"], k=chance.choice([1, 2, 2, 3]))
    faults = []
    for kind in kinds:
        target = chance.choice(["leader", "follower"])
        if kind == "block":
            target = chance.choice(["{from: leader, to: follower}", "{from: follower, to: leader}"])
        length = f"for: {chance.randint(4000, 25000)}ms, " if chance.random() < 0.85 else ""
        faults.append(f"{{at: {chance.randint(15000, 40000)}ms, {length}{kind}: {target}}}")
    # Only with `tcp` does a killed process close its connections.
    transport = ", transport: tcp" if "kill" in kinds else ""
    return (f"duration: {DURATION}s\nalgorithm: {algorithm}\ncluster: {{nodes: {chance.choice([3, 3, 3, 3, 5])}}}\n"
            f"network: {{latency: 1ms..3ms{transport}}}\ndisk: {{sync: 1ms}}\nfaults: [{', '.join(faults)}]\n")


def run_server(conclave: str, server: Path, number: int) -> Files:
    """The log of each node, and the file truth.json."""
    name = re.findall(r"^name: (\w+)", server.read_text(encoding="utf-8"), re.MULTILINE)[0]
    scenario = draw_scenario(number, name)
    files: Files = {}
    with tempfile.TemporaryDirectory() as folder:
        run = subprocess.run([conclave, "run", "-", "--program", str(server), "--seed", str(number), "--trace", "-",
                              "--quiet", "--db", f"{folder}/run.db"], input=scenario, capture_output=True, text=True, check=False)
        if run.returncode > 1:
            sys.exit(f"incident {number}: {run.stderr}")
        with sqlite3.connect(f"{folder}/run.db") as db:
            truth = {"scenario": scenario,
                     "faults": db.execute("SELECT kind, target, begin_ns / 1e9, end_ns / 1e9 FROM fault").fetchall(),
                     "leaders": db.execute("SELECT node, begin_ns / 1e9, end_ns / 1e9 FROM leadership ORDER BY 2").fetchall(),
                     "outages": db.execute("SELECT begin_ns / 1e9, end_ns / 1e9 FROM outage").fetchall()}
    for node, text in re.findall(r"^\S+ (\w+) prints (.*\n)", run.stdout, re.MULTILINE):
        files[f"{node}.log"] = files.get(f"{node}.log", "") + text
    return {**dict(sorted(files.items())), "truth.json": json.dumps(truth) + "\n"}


class Judge:
    def __init__(self, truth: dict[str, Any], story: dict[str, Any]) -> None:
        self.truth, self.story = truth, story
        self.has_sentinels = story["system"] == "redis_sentinel"
        faults = [Fault(kind, re.findall(r"n\d", target or ""), begin, DURATION if end in (None, begin) else end)
                  for kind, target, begin, end in truth["faults"]]
        self.faults = [fault for fault in faults if fault.members]

    def of(self, member: str, begin: float, end: float, kinds: Any = None) -> list[Fault]:
        return [fault for fault in self.faults
                if member in fault.members and fault.touches(begin, end) and (kinds is None or fault.kind in kinds)]

    def is_true(self, state: dict[str, Any], at: float) -> bool:
        member = state["member"]
        if at < NEAR and state["state"] != "never_joined":  # the members start one after the other
            return True
        if state["state"] == "down":  # also while a process shuts down
            return bool(self.of(member, at - START, at + NEAR, ENDS_PROCESS))
        if state["state"] == "up":  # a process that stops goes on for a while
            return not any(fault.begin + NEAR < at < fault.end - NEAR for fault in self.of(member, at, at, ["kill", "crash"]))
        if state["state"] == "unreachable":
            return any(self.of(one, at - LAG, at + NEAR) for one in [member, *state["peers"]])
        return bool(state["state"] == "unknown")

    def check_states(self) -> Iterator[str]:
        for state in self.story["member_states"]:
            begin, end = instant(state["from"]) - ZERO, instant(state["to"]) - ZERO
            if not all(self.is_true(state, begin + (end - begin) * k / 50) for k in range(51)):
                yield f"{state['member']} was not {state['state']} from {begin:.1f} to {end:.1f}"

    def check_cause(self, change: dict[str, Any], old: str, begin: float, end: float) -> Iterator[str]:
        """The old leader was lost between `begin` and `end`."""
        cause, own = change["cause"], self.of(old, begin, end)
        others = [fault for fault in self.faults if fault.touches(begin - LAG, end) and fault not in own]
        if cause in CAUSES and not self.of(old, begin, end, CAUSES[cause]):
            yield f"{old} was not lost by {cause}"
        if cause not in CAUSES and cause != "unknown" and not own + others:
            yield f"{old} was not lost by {cause}: there was no fault"
        possible = change["possible_faults"]
        if possible and len(own) == 1 and not others and POSSIBLE.get(own[0].kind) not in possible:
            yield f"{old} was lost by {own[0].kind}, which {possible} lacks"

    def check_leaders(self) -> Iterator[str]:
        old, since = None, 0.0
        for leader in self.story["leaders"]:
            at = instant(leader["at"]) - ZERO
            found = [begin for node, begin, end in self.truth["leaders"] if node == leader["member"]
                     and (abs(begin - at) < NEAR if leader["exact"] else begin - NEAR < at < end + LAG)]
            if not found:
                yield f"{leader['member']} did not begin to lead at {at:.1f}"
            elif old is not None:
                yield from self.check_cause(leader, old, since, at + START)
            old, since = leader["member"], found[-1] if found else at
        if old is not None and "leaderless" in self.story:
            yield from self.check_cause(self.story["leaderless"], old, since, DURATION)

    def check_periods(self) -> Iterator[str]:
        for period in self.story["periods"]:
            begin, end = instant(period["from"]) - ZERO, instant(period["to"]) - ZERO
            what = f"{period['state']} from {begin:.1f} to {end:.1f}"
            spans = [(a, b) for node, a, b in self.truth["leaders"] if node in period["members"]]
            if period["state"] == "two_leaders" and sum(a - NEAR < begin and end < b + NEAR for a, b in spans) < 2:
                yield f"{what}: they did not both lead"
            # A master that is cut off or shuts down still has its role, but takes no writes of clients.
            kinds = {fault.kind for fault in self.faults if fault.touches(begin - LAG, end)}
            is_cut = not kinds.isdisjoint(CUTS)
            if period["state"] == "no_leader" and not (self.has_sentinels and (is_cut or "stop" in kinds)):
                # The begin is an estimate. A leader that wakes up counts for a moment.
                earliest = end - (period["outage_max"] or DURATION)
                vacant = sum(max(0, min(b or DURATION, end) - max(a, earliest)) for a, b in self.truth["outages"])
                if vacant < period["outage_min"] - NEAR:
                    yield f"{what}: there was no leader for only {vacant:.1f} s, not {period['outage_min']} s"
            if found := re.search(r"(\d+) of (\d+) \w+ \w+ (?:left|in reach), which is no majority", period["reason"]):
                hit = {one for fault in self.faults if fault.touches(begin - LAG, end) for one in fault.members}
                if f"nodes: {found[2]}" not in self.truth["scenario"] or (len(hit) < int(found[2]) - int(found[1]) and not is_cut):
                    yield f"{what}: not {found[0]}"

    def check_answer(self) -> Iterator[str]:
        for member in re.findall(r"(n\d) (?:was unreachable|refused)[^.]*\.log:\d+\), although it ran", self.story["answer"]):
            if not any(fault.kind in CUTS for fault in self.faults):
                yield f"no cut kept {member} from running members"
        for mistake in self.story["mistakes"]:
            if not any(fault.kind in CUTS and fault.end >= DURATION - LAG for fault in self.faults):
                yield f"the mistake {mistake['kind']} is invented"

    def falsehoods(self) -> list[str]:
        return [*self.check_states(), *self.check_leaders(), *self.check_periods(), *self.check_answer()]

    def is_named(self, fault: Fault) -> bool:
        """The story has the member down or out of reach at that time, or has lost it as leader for a fitting cause."""
        for state in self.story["member_states"]:
            begin, end = instant(state["from"]) - ZERO, instant(state["to"]) - ZERO
            fits = state["state"] == "unreachable" or (state["state"] == "down" and fault.kind in ENDS_PROCESS)
            if fits and state["member"] in fault.members and fault.touches(begin - START, end):
                return True
        changes = [*self.story["leaders"][1:], *([self.story["leaderless"]] if "leaderless" in self.story else [])]
        return any(old["member"] in fault.members and change["cause"] != "unknown"
                   and fault.touches(instant(old["at"]) - ZERO, instant(change["at"]) - ZERO if "at" in change else DURATION)
                   for old, change in zip(self.story["leaders"], changes))


def judge(conclave: str, name: str, files: Files, tally: Counter[str]) -> bool:
    """Prints what is false. True: nothing is."""
    logs = "".join(f"==> {file} <==\n{text}" for file, text in files.items() if file != "truth.json")
    run = subprocess.run([conclave, "logs", "--json"], input=logs, capture_output=True, text=True, check=True)
    story = re.sub(r"10\.0\.0\.(\d):6379", r"n\1", run.stdout)  # a log of Redis need not show its address
    case = Judge(json.loads(files["truth.json"]), json.loads(story))
    wrong = case.falsehoods()
    tally.update(stories=1, false=int(bool(wrong)), faults=len(case.faults), named=sum(map(case.is_named, case.faults)))
    for sentence in wrong:
        print(f"{name}: {sentence}", flush=True)
    return not wrong


def main() -> int:
    conclave, mode = sys.argv[1:3]
    tally: Counter[str] = Counter()
    if mode == "judge":
        for path in map(Path, sys.argv[3:]):
            parts = re.split(r"^==> (.*) <==\n", gzip.decompress(path.read_bytes()).decode(), flags=re.MULTILINE)
            judge(conclave, path.name, dict(zip(parts[1::2], parts[2::2])), tally)
    else:
        server, (first, last) = Path(sys.argv[3]), map(int, sys.argv[4].split(".."))
        for number in range(first, last + 1):
            name, files = f"{server.stem}-{number}.log.gz", run_server(conclave, server, number)
            if not judge(conclave, name, files, tally) or "--keep" in sys.argv:
                text = "".join(f"==> {file} <==\n{text}" for file, text in files.items())
                Path(name).write_bytes(gzip.compress(text.encode(), mtime=0))
    print(f"{tally['false']} of {tally['stories']} stories are false; they name {tally['named']} of {tally['faults']} faults")
    return int(tally["false"] > 0 or 5 * tally["named"] < 4 * tally["faults"])


if __name__ == "__main__":
    sys.exit(main())
