"""Draws scenarios, and checks that every way to their verdict gives the same values and verdicts.

The ways are `run`, `sweep`, merged shards, a resumed sweep, and `compare` and `report` of a database whose input files are gone.
"""
import html
import json
import re
import shlex
import shutil
import sqlite3
import subprocess
import tempfile
from contextlib import closing
from dataclasses import dataclass, field
from pathlib import Path
from random import Random
from typing import Any
from xml.etree import ElementTree

from runs import Json, Program, command_line

SCENARIO = "inputs/test.yaml"
METRICS = ["--metric=availability", "--metric=failover_time.p50", "--metric=elections"]

# Variants, `draw` and --set all choose from these, so that they often set the same key.
SETTINGS: dict[str, list[Any]] = {
    "algorithm": ["raft", "bully"],
    "cluster.nodes": [3, 5],
    "network.loss": ["0%", "2%", "10%"],
    "network.latency": ["2ms", "1ms..8ms", "empirical(near.txt)", "empirical(far.txt)"],
    "faults.0.for": ["50ms", "1s", "2s"],
    "settle": ["0s", "2s", "5s"],
}
OBJECTIVES = ["failover_time.p50 < 20ms", "failover_time.mean < 5s", "elections < 600/h", "elections < 90000/h",
              "availability > 10%", "messages_per_second < 100", "stale_writes < 100/h", "downtime.total < 3s"]
EXPECTATIONS = ["elections <= 1", "elections < 50", "downtime.max < 250ms", "availability > 50%", "failover_time.max < 3s",
                "split_brain == 0"]
SOMETIMES = [{"sometimes": "elections >= 1"}, {"sometimes": "downtime.max > 300ms"}]
SOMETIMES += [{"sometimes": "elections <= 1"}]  # another variant can expect the same text of each run
STEPS = [{"check": "n1.role != leader"}, {"wait": "100ms"}, {"check": "leaders == 1"}, {"wait": "20ms"}]


# ---- Drawing ----

@dataclass(frozen=True)
class Study:
    files: dict[str, str]
    variants: list[str]  # [""] if the scenario has none
    options: list[str]
    run_count: int


def draw_settings(rng: Random) -> Json:
    return {key: rng.choice(SETTINGS[key]) for key in rng.sample(list(SETTINGS), rng.randint(0, 2))}


def draw_goals(rng: Random, chance: float, expectations: list[Any]) -> Json:
    kinds = {"objectives": OBJECTIVES, "expect": expectations}
    return {key: rng.sample(goals, rng.randint(1, 2)) for key, goals in kinds.items() if rng.random() < chance}


def draw_steps(rng: Random) -> list[Json]:
    return [{"wait": "leaders == 1"}, *rng.sample(STEPS, rng.randint(1, 3))]


def as_yaml(value: Any) -> str:
    return json.dumps(value).replace('"', "")


def as_file(scenario: Json) -> str:
    return "".join(f"{key}: {as_yaml(value)}\n" for key, value in scenario.items())


def draw_study(rng: Random) -> Study:
    variants = rng.choice([[""], ["a", "b"]])
    expectations = [*EXPECTATIONS, *SOMETIMES]
    base: Json = {"duration": "4s", "settle": rng.choice(SETTINGS["settle"]), "algorithm": "raft", "cluster": {"nodes": 3},
                  "network": {"latency": rng.choice(SETTINGS["network.latency"])},
                  "faults": [{"at": rng.choice(["1s", "3s..3990ms"]), "for": "1s", rng.choice(["crash", "pause", "isolate"]): "leader"}]}
    own: Json = {"scenario": "Ways"} | draw_goals(rng, 0.7, expectations)
    if rng.random() < 0.6:
        own["draw"] = {key: SETTINGS[key] for key in rng.sample(list(SETTINGS), rng.randint(1, 2))}
    if rng.random() < 0.3:
        own["steps"] = draw_steps(rng)
        if rng.random() < 0.5:
            own.setdefault("draw", {})["steps"] = [draw_steps(rng), draw_steps(rng)]
    if "expect" in own and rng.random() < 0.3:
        own.setdefault("draw", {})["expect.0"] = rng.sample(EXPECTATIONS, 2)
    if len(variants) > 1:
        own["variants"] = [{"name": name, "set": draw_settings(rng) | draw_goals(rng, 0.2, expectations)} for name in variants]
    files = {"inputs/near.txt": "1ms\n2ms\n3ms\n", "inputs/far.txt": "5ms\n9ms\n20ms\n"}
    if rng.random() < 0.5:
        files["inputs/base.yaml"] = as_file(base)
        base = {"extends": "base.yaml"}
    files[SCENARIO] = as_file(base | own)
    changes = draw_settings(rng) | draw_goals(rng, 0.25, expectations)
    first, seeds = rng.randint(1, 1000), rng.randint(3, 12 // len(variants))
    options = [f"--seeds={first}..{first + seeds - 1}", "--jobs=1", *(f"--set={k}={as_yaml(v)}" for k, v in changes.items())]
    return Study(files, variants, options, seeds * len(variants))


# ---- Asking ----

class Disagreement(Exception):
    pass


def same(what: str, expected: object, found: object) -> None:
    if expected != found:
        raise Disagreement(f"{what}:\n  expected {expected}\n  found    {found}")


@dataclass(frozen=True)
class Verdict:
    status: int
    goals: dict[tuple[str, str], bool]  # by variant and goal: whether it passes with --strict
    answer: Any
    failures: dict[tuple[str, str], str] = field(compare=False)  # the message and the details of each failed expectation


@dataclass
class Trial:
    program: Program
    study: Study
    folder: Path
    commands: list[str] = field(default_factory=list)

    def call(self, *arguments: str, statuses: tuple[int, ...] = (0, 1)) -> subprocess.CompletedProcess[str]:
        self.commands.append(shlex.join(["conclave", *arguments]))
        done = subprocess.run([self.program.path, *arguments], cwd=self.folder, text=True, capture_output=True, check=False)
        if done.returncode not in statuses:
            raise Disagreement(f"status {done.returncode}: {done.stderr}")
        return done

    def judge(self, *arguments: str) -> Verdict:
        done = self.call(*arguments, "--strict", "--json", "--junit=cases.xml")
        cases = ElementTree.parse(self.folder / "cases.xml").iter("testcase")
        goals: dict[tuple[str, str], bool] = {}
        failures: dict[tuple[str, str], str] = {}
        for case in cases:
            key = (case.attrib["classname"], case.attrib["name"])
            goals[key] = goals.get(key, True) and case.find("failure") is None
            if key[1] in EXPECTATIONS:
                failures[key] = failures.get(key, "") + "".join(f"{f.attrib['message']}\n{f.text}" for f in case.iter("failure"))
        return Verdict(done.returncode, goals, json.loads(done.stdout), failures)

    def sql(self, database: str, statement: str) -> list[Any]:
        with closing(sqlite3.connect(self.folder / database, isolation_level=None)) as connection:
            return connection.execute(statement).fetchall()

    def runs(self, database: str) -> list[Any]:
        return self.sql(database, "SELECT id, variant, seed, parameters, trace_hash,"
                                  " (SELECT total(value) FROM metric WHERE run_id = id) FROM run ORDER BY id")

    def sweep(self, database: str) -> list[str]:
        return ["sweep", SCENARIO, *self.study.options, f"--db={database}"]


def objectives(variants: list[Json]) -> list[Any]:
    return [variant.get("objectives") or [] for variant in variants]


# ---- The ways ----

def run_agrees(t: Trial, swept: Verdict) -> None:
    each = [t.judge("run", SCENARIO, *t.study.options, "--db=run.db", *([f"--variant={name}"] if name else []))
            for name in t.study.variants]
    same("objectives of run", objectives(swept.answer["variants"]), objectives([v.answer["scenarios"][0] for v in each]))
    # --variant skips a `sometimes`, because another variant may show it.
    expected = swept.goals | {(v["variant"], e["text"]): all(o["sometimes"] or o["outcome"] != "failed"
                                                             for o in v["expectations"] if o["text"] == e["text"])
                              for v in swept.answer["variants"] for e in v["expectations"] if v["variant"] and e["sometimes"]}
    same("goals of run", expected, {goal: passes for v in each for goal, passes in v.goals.items()})
    if expected == swept.goals:
        same("status of run", swept.status, max(v.status for v in each))


def run_tests_all_variants(t: Trial, swept: Verdict) -> None:
    ran = t.judge("run", SCENARIO, *t.study.options)
    [base] = ran.answer["scenarios"]
    has_goals = swept.answer["expectations"] or any(objectives(swept.answer["variants"]))
    if t.study.variants != [""] and not has_goals and "variants" not in base:
        return  # an experiment
    variants = base.get("variants", [base])
    same("variants of run", t.study.variants, [v["variant"] for v in variants])
    same("worst seeds of run", *([[(g["text"], g["seed"]) for g in v["failed_goals"]] for v in side]
                                 for side in (swept.answer["variants"], variants)))
    # The runs of the base can show a `sometimes`, too.
    shown = {e["text"] for e in base["expectations"] if base["variant"] not in t.study.variants and e["sometimes"] and e["passed_runs"]}
    expected = {goal: passes for goal, passes in swept.goals.items() if goal[1] not in shown}
    same("goals of all variants", expected, {goal: ran.goals.get(goal) for goal in expected})
    same("failures of run", *({goal: side.get(goal) for goal in expected} for side in (swept.failures, ran.failures)))
    same("status of run", int(not all(ran.goals.values())), ran.status)


def shards_merge(t: Trial, count: int) -> None:
    shards = [f"shard{i}.db" for i in range(count)]
    for i, shard in enumerate(shards):
        t.call(*t.sweep(shard), f"--shard={i}/{count}", "--quiet")
    t.call("merge", "merged.db", *shards, "--quiet", statuses=(0,))


def resumed_sweep_agrees(t: Trial, swept: Verdict, stored: int) -> None:
    """An interrupted sweep has its plan and its first runs."""
    shutil.copy(t.folder / "sweep.db", t.folder / "resumed.db")
    interruption = f"DELETE FROM run WHERE id > {stored}"
    t.commands.append(f"cp sweep.db resumed.db; sqlite3 resumed.db '{interruption}'")
    t.sql("resumed.db", interruption)
    t.call("compare", "resumed.db", "--strict", statuses=(1,))
    t.call(*t.sweep("resumed.db"), "--resume", "--set=duration=5s", statuses=(2,))
    resumed = t.judge(*t.sweep("resumed.db"), "--resume")
    same("verdict after --resume", (swept.status, swept.goals), (resumed.status, resumed.goals))
    same("failures after --resume", swept.failures, resumed.failures)
    for key, value in (swept.answer | {"database": "resumed.db"}).items():
        same(f"`{key}` after --resume", value, resumed.answer[key])


def report_agrees(t: Trial, swept: Verdict) -> None:
    same("status of report", swept.status, t.call("report", "sweep.db", "--strict", "-o", "report.html").returncode)
    rows = re.findall(r"(sometimes: )?<code>([^<]*)</code></t[dh]>\s*<td[^>]*><strong>(\w+)</strong>",
                      (t.folder / "report.html").read_text().partition("<summary><h2>Expectations")[2])
    found = {(html.unescape(text), bool(sometimes)): word == "FAIL" for sometimes, text, word in rows}
    expected = {(e["text"], e["sometimes"]): e["outcome"] == "failed" for e in swept.answer["expectations"]}
    same("failed rows of report", expected, found)


def moved_databases_agree(t: Trial, swept: Verdict, rng: Random) -> None:
    before = t.judge("compare", "sweep.db", *METRICS)
    rows = before.answer[0]["variants"]
    same("objectives of compare", objectives(swept.answer["variants"]), objectives(rows))
    same("availability", [v["metrics"]["availability"] for v in swept.answer["variants"]], [r["estimate"] for r in rows])
    same("verdict of compare", (swept.status, swept.goals), (before.status, before.goals))
    runs = t.runs("sweep.db")
    same("number of runs", t.study.run_count, len(runs))

    t.commands.append("rm -r inputs; mkdir moved; mv *.db moved")
    shutil.rmtree(t.folder / "inputs")
    (t.folder / "moved").mkdir()
    names = ["sweep.db", "run.db", "merged.db", "resumed.db"]
    for name in names:
        (t.folder / name).rename(t.folder / "moved" / name)
        same(f"runs of {name}", runs, t.runs(f"moved/{name}"))
        same(f"compare of the moved {name}", before, t.judge("compare", f"moved/{name}", *METRICS))
    for run in runs:
        t.call("replay", f"moved/{rng.choice(names)}", str(run[0]), statuses=(0,))


def status_of_all_ways(program: Program, seed: int) -> int | None:
    """None: they disagree, and the files and commands are printed."""
    rng = Random(seed)
    study = draw_study(rng)
    with tempfile.TemporaryDirectory() as folder:
        t = Trial(program, study, Path(folder))
        (t.folder / "inputs").mkdir()
        for name, text in study.files.items():
            (t.folder / name).write_text(text)
        try:
            swept = t.judge(*t.sweep("sweep.db"))
            run_agrees(t, swept)
            run_tests_all_variants(t, swept)
            shards_merge(t, rng.randint(2, 3))
            resumed_sweep_agrees(t, swept, rng.randrange(1, study.run_count))
            if shutil.which("gnuplot"):
                report_agrees(t, swept)
            moved_databases_agree(t, swept, rng)
        except Disagreement as disagreement:
            print(f"seed {seed}: {disagreement}", *(f"---- {name}\n{text}" for name, text in study.files.items()),
                  *t.commands, sep="\n", flush=True)
            return None
    return swept.status


def main() -> None:
    program, seeds = command_line(__doc__)
    statuses = [status_of_all_ways(program, seed) for seed in seeds]
    print(f"{statuses.count(0)} scenarios pass on every way, {statuses.count(1)} fail on every way, {statuses.count(None)} disagree")
    raise SystemExit(None in statuses)


if __name__ == "__main__":
    main()
