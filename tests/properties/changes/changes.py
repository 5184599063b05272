"""Draws scenarios with a problem, and checks the advice of `why` against plain runs.

Each figure in JSON must be the mean that `run --seeds A..B --set ...` stores, and the search must keep its budget of events.
For every fourth scenario, the text must have the same change, and the counts of the same runs.

95 of 100 cases must hold. A case is a change with the verdict `fix` whose problem also occurs, as written, with 20 seeds that `why` has
not seen. It holds if at most 5 % of the marked runs remain, or if an unmarked mean fell to a tenth. In 90 of 100 cases, not
one marked run may remain.
"""
import argparse
import json
import math
import random
import re
import shlex
import sqlite3
import subprocess
import sys
import tempfile
from collections import Counter
from contextlib import closing
from pathlib import Path
from typing import Any

FRESH_RUNS = 20
FIRST_FRESH_SEED = 5001
# The budget, and the cells that the last row may still fill: each fix is verified in up to 200 runs.
# The estimates of false failovers have three more budgets, and the last one can take a fourth.
EVENTS_MAX = 5 * 120_000_000 + 20_000_000
LABELS = {"fix": ["Fix"], "trade_off": ["Trade"], "helps": ["Fix", "Option"]}
# The rows of the text's table that count the runs in which a metric is above 0.
COUNTED = {"an election storm": "storms"}
# Each with about its timeout, in milliseconds.
CLUSTERS = [
    ("algorithm: raft", 300),
    ("algorithm: raft\nraft: {election_timeout: 150ms..160ms, heartbeat_interval: 50ms}", 160),
    ("algorithm: raft\nfailure_timeout: 1s", 2000),
    ("algorithm: bully", 120),
    ("algorithm: bully\nbully: {require_majority: true, detection_timeout: 400ms}", 400),
    ("algorithm: lease\nfailure_timeout: 5s", 5000),
    ("system: etcd 3.4", 2000),
    ("system: kafka 3.6", 2000),
    ("system: mongodb", 10000),
    ("system: keepalived", 3600),
    ("system: kubernetes", 15000),
    ("system: patroni", 30000),
]


def draw(rng: random.Random) -> str:
    cluster, timeout = rng.choice(CLUSTERS)

    def time(least: float, most: float) -> str:
        return f"{round(timeout * rng.uniform(least, most))}ms"

    faults = [
        f"every: {time(10, 20)}, for: {time(2, 5)}, isolate: follower",
        f"every: {time(6, 9)}, for: {time(1, 3)}, pause: {rng.choice(['leader', 'random'])}",
        f"every: {time(10, 20)}, for: {time(2, 5)}, {rng.choice(['crash: n3', 'stop: leader'])}",
        f"at: {time(20, 30)}, for: {time(15, 30)}, isolate: leader",
        f"at: {time(20, 30)}, for: {time(15, 30)}, latency: {time(0.4, 0.7)}..{time(1, 2)}",
        f"at: {time(20, 30)}, for: {time(20, 40)}, loss: {rng.randint(20, 60)}%",
        f"at: {time(20, 30)}, for: {time(10, 20)}, crash: [n1, n2]",
    ]
    lines = [cluster, f"cluster: {{nodes: {rng.choice([3, 3, 4, 5])}}}", f"duration: {100 * timeout}ms"]
    if rng.random() < 0.3:
        lines.append(f"workload: {{interval: {timeout // 4}ms, guard: auto}}")
    lines += [f"seed: {rng.randrange(1, 10**6)}", "faults:"]
    return "\n".join(lines + [f"  - {{{fault}}}" for fault in rng.sample(faults, rng.choice([1, 1, 2]))]) + "\n"


class Case:
    def __init__(self, conclave: str, folder: Path, scenario: str) -> None:
        self.conclave, self.file = conclave, folder / "s.yaml"
        self.file.write_text(scenario)
        self.cache: dict[tuple[str, ...], tuple[dict[str, list[float]], Any]] = {}

    def ask(self, command: str, *options: str) -> str:
        done = subprocess.run([self.conclave, command, str(self.file), *options], capture_output=True, text=True, check=False)
        assert done.returncode in (0, 1), done.stderr
        return done.stdout

    def run(self, seeds: str, settings: list[str]) -> tuple[dict[str, list[float]], Any]:
        """The values of each metric, and the JSON of `run`."""
        key = (seeds, *settings)
        if key not in self.cache:
            database = self.file.with_name(f"{len(self.cache)}.db")
            answer = self.ask("run", "--json", "--seeds", seeds, "--db", str(database), *(w for s in settings for w in ("--set", s)))
            values: dict[str, list[float]] = {}
            with closing(sqlite3.connect(database)) as db:
                for name, value in db.execute("SELECT name, value FROM metric WHERE value IS NOT NULL"):
                    values.setdefault(name, []).append(value)
            self.cache[key] = values, json.loads(answer)
        return self.cache[key]

    def check_figure(self, figure: Any, counts: Counter[str]) -> None:
        if figure["seeds"] is None:
            assert figure["mean"] is None, f"no runs for {figure}"
            return
        assert int(figure["seeds"].split("..")[1]) < FIRST_FRESH_SEED, f"the fresh seeds are used by {figure}"
        if figure["mean"] is not None:
            values = self.run(figure["seeds"], figure["set"])[0][figure["metric"]]
            mean = sum(values) / len(values)
            assert math.isclose(mean, figure["mean"], rel_tol=1e-6, abs_tol=1e-9), f"`run` has {mean} for {figure}"
        elif figure["metric"] in self.run(figure["seeds"], figure["set"])[0]:
            self.check_unfinished(figure)
        counts["figures repeated"] += 1

    def check_text(self, row: Any, as_written: Any, counts: Counter[str]) -> None:
        text = self.ask("why", "--all")
        fix = re.search(r"^(Fix|Trade|Option) +(?:only helps: )?(--set .*)\n((?: .*\n)*)", text, re.M)
        assert fix and shlex.split(fix[2])[1::2] == row["set"], f"the text lacks {row['set']}"
        assert fix[1] in LABELS[row["verdict"]], f"the text has {fix[1]} for the verdict {row['verdict']}"
        if fix[1] == "Fix" and row["verdict"] != "fix":
            assert re.search("^(Risk|Cost) ", text, re.M), "the text hides that the fix only helps"
        for symptom, now, changed in re.findall(r"^ +runs with (.*?)  +(\d+ of \d+) +(\d+ of \d+)$", fix[3], re.M):
            if symptom not in COUNTED:
                continue
            for cell, figure in (now, as_written[0]), (changed, row["figures"][0]):
                values = self.run(figure["seeds"], figure["set"])[0][COUNTED[symptom]]
                counted = f"{sum(value > 0 for value in values)} of {len(values)}"
                assert cell == counted, f"the text has {symptom} in {cell} runs, and `run` in {counted}"
                counts["counts repeated"] += 1

    def check_unfinished(self, figure: Any) -> None:
        first, last = map(int, figure["seeds"].split(".."))
        options = [w for s in figure["set"] for w in ("--set", s)]
        texts = [self.ask("run", "--all", "--seed", str(seed), *options) for seed in range(first, last + 1)]
        down = sum(bool(re.search("during an outage|stays down|never|≥", text)) for text in texts)
        assert 2 * down > len(texts), f"only {down} runs are unfinished for {figure}"

    def marked(self, topic: str, seeds: str, settings: list[str]) -> int:
        answer = self.run(seeds, settings)[1]
        return sum(row["problem_runs"] for row in answer.get("scenarios", [answer])[0]["summary"] if row["topic"] == topic)

    def fresh_amount(self, tried: Any, settings: list[str]) -> float:
        """With fresh seeds: the runs with the mark, or the sum of an unmarked figure."""
        seeds = f"{FIRST_FRESH_SEED}..{FIRST_FRESH_SEED + FRESH_RUNS - 1}"
        if tried["mark"] is not None:
            return self.marked(tried["mark"], seeds, settings)
        return sum(self.run(seeds, settings)[0][tried["metric"]])

    def check(self, counts: Counter[str], reads_text: bool) -> None:
        answer = json.loads(self.ask("why", "--json"))
        tried, rows = answer["changes_tried"], answer["changes"]
        counts[f"scenarios: {rows[0]['verdict'] if rows else tried['outcome'].replace('judged', 'nothing helps')}"] += 1
        assert tried["events"] <= EVENTS_MAX, f"{tried['events']} events are over the budget"
        cures = [[f"{s['key']}={s['value']}" for s in cure["settings"]] for cure in answer["cures"]]
        assert cures == [row["set"] for row in rows], "`cures` differs from `changes`"
        for row in rows:
            for figure in tried["as_written"] + row["figures"]:
                self.check_figure(figure, counts)
            if reads_text:
                self.check_text(row, tried["as_written"], counts)
            if row["verdict"] != "fix":
                continue
            before, left = self.fresh_amount(tried, []), self.fresh_amount(tried, row["set"])
            holds = left <= before / (20 if tried["mark"] else 10)
            is_clean = left == 0 if tried["mark"] else holds
            if before > 0:
                counts.update({"cases": 1, "cases that hold": int(holds), "cases that hold without a marked run": int(is_clean)})
            if not is_clean:
                print(f"{row['set']}, seeds {tried['seeds']}: {tried['metric']} {left:g} of {before:g} remain\n{self.file.read_text()}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("conclave")
    parser.add_argument("seeds", nargs="+", help="FIRST..LAST; each seed draws one scenario")
    arguments = parser.parse_args()
    ranges = [map(int, text.split("..")) for text in arguments.seeds]
    seeds = [seed for first, last in ranges for seed in range(first, last + 1)]
    counts: Counter[str] = Counter()
    for seed in seeds:
        scenario = draw(random.Random(seed))
        with tempfile.TemporaryDirectory() as folder:
            try:
                Case(arguments.conclave, Path(folder), scenario).check(counts, reads_text=seed % 4 == 0)
            except AssertionError as error:
                counts["failures"] += 1
                print(f"seed {seed}: {error}\n{scenario}")
    print("seeds " + " ".join(arguments.seeds), *(f"{count:6}  {name}" for name, count in sorted(counts.items())), sep="\n")
    fixes_hold = counts["cases"] > 0 and 100 * counts["cases that hold"] >= 95 * counts["cases"]
    fixes_hold &= 100 * counts["cases that hold without a marked run"] >= 90 * counts["cases"]
    has_read_counts = counts["counts repeated"] > 0  # else the layout of the table has changed
    return 0 if fixes_hold and has_read_counts and not counts["failures"] else 1


if __name__ == "__main__":
    sys.exit(main())
