"""Three laws of the advice, for drawn scenarios of all systems, and of Raft, Bully, the lease and the lock.

1. Advice that was applied is not undone by the next advice, of `tune` or of `review`.
2. With fresh seeds, a `Fix` adds no split brain, stale write or lost write, and `Cost` names whatever else gets clearly worse.
3. With fresh seeds, a `Fix` removes most of the worst problem that it names.

The laws need no expected values. Only `run` decides what a change does.
"""
import json
import re
import sqlite3
import statistics
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from random import Random

import ordinary
from runs import Json, Program, command_line, time

ALGORITHMS = ["raft", "bully", "lease", "lock"]
FRESH_SEEDS = "7001..7040"  # the adviser's own seeds end at 1200
USUAL_PACE = 15.0  # in seconds, of a cluster that needs minutes to fail over
GOALS = ["leader_changes == 0", "split_brain == 0", "stale_writes == 0", "lost_writes == 0", "storms == 0"]
UNSAFE = ["split_brain", "stale_writes", "lost_writes"]
# A mean is clearly worse if it grows by this factor, and by this many standard errors.
FACTOR, ERRORS = 1.5, 3

# By the `harm` of a finding. A fix must halve one of these metrics.
PROBLEMS = {"broken_promise": ["safety_violations"], "two_writers": ["split_brain", "stale_writes"], "lost_writes": ["lost_writes"],
            "stays_down": ["stays_down"], "outage": ["storms", "downtime.total", "write_outage.total", "failover_time.max"],
            "leader_changes": ["false_failovers", "leader_changes", "elections"]}

Settings = dict[str, str]
Metrics = dict[str, list[float]]  # a value for each run


@dataclass(frozen=True)
class Burden:
    """A metric that a fix may worsen, if `Cost` has these words."""
    metric: str
    words: str
    paces: float = 0  # a smaller rise does not count; the table of the advice shows the failover itself
    count: float = 0


BURDENS = [
    Burden("downtime.total", "downtime|outage|no recovery|no stable service", paces=2),
    Burden("write_outage.total", "downtime|outage|no recovery|no stable service", paces=2),
    Burden("leader_changes", "election|stalls depose|change", count=1),
    Burden("storms", "storm", count=0.2),
    Burden("split_brain", "split brain", count=1),
    Burden("stale_writes", "split brain", count=1),
    Burden("lost_writes", "lost writes", count=1),
]


@dataclass(frozen=True)
class Case:
    scenario: Json
    pace: float  # the failover after a crash, in seconds; it sets the scale of all times
    next_commands: list[str]


def pace_of(program: Program, cluster: Json) -> float:
    result = program.run({**cluster, "duration": "3m", "faults": [{"at": "1m", "crash": "leader"}]})
    outages = [(o["end_ns"] - o["begin_ns"]) / 1e9 for o in result["outages"] if o["cause"] != "startup" and not o["open"]]
    return max(outages[0], 0.3) if outages else USUAL_PACE


def draw(program: Program, models: list[str], seed: int) -> Case:
    """The models take turns, so that few seeds reach all of them."""
    r = Random(seed)
    model = models[seed % len(models)]
    s: Json = {"algorithm" if model in ALGORITHMS else "system": model, "cluster": {"nodes": 3}}
    pace = pace_of(program, s)
    has_store = program.accepts({**s, "duration": "1m", "faults": [{"at": "1s", "crash": "store"}]})
    s.update(duration=time(24 * pace), workload={"interval": time(pace / 8)})
    if model in ALGORITHMS:
        s["workload"]["guard"] = "auto"
    length = r.choice([0.5, 1, 2]) * pace
    once = {"at": f"{time(5 * pace)}..{time(6 * pace)}", "for": time(4 * length)}
    recurring = {"every": f"{time(5 * pace)}..{time(7 * pace)}", "until": time(17 * pace),
                 "for": f"{time(length)}..{time(1.5 * length)}"}
    s["faults"] = [{**r.choice([once, recurring]), **ordinary.fault(r, "lease" if has_store else "raft")}]
    if r.random() < 0.3:
        s["expect"] = [r.choice(GOALS)]
    return Case(s, pace, r.choice([["tune"], ["tune", "review"]]))


def as_settings(entries: list[Json]) -> Settings:
    return {entry["key"]: entry["value"] for entry in entries}


def as_options(settings: Settings) -> list[str]:
    return [f"--set={key}={value}" for key, value in settings.items()]


def size_of(value: str | None) -> float | None:
    """Of a number, a duration, or the start of a range. None for a word, such as that of a switch."""
    number = re.match(r"([\d.]+?)(us|ms|s|m|h)?(\.\.|$)", value or "")
    seconds = {None: 1, "us": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "h": 3600}
    return float(number[1]) * seconds[number[2]] if number else None


def undoes(original: str | None, applied: str, advised: str) -> bool:
    """A number may move on in the same direction, and one that the first advice introduced may follow the others."""
    before, now, after = size_of(original), size_of(applied), size_of(advised)
    if now is None or after is None:
        return advised != applied
    if not before:
        return after == 0
    return (now - before) * (after - now) < 0


def fresh_metrics(program: Program, case: Case, settings: Settings) -> Metrics:
    metrics: Metrics = {}
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "runs.db"
        program.ask("run", "-", "--seeds", FRESH_SEEDS, "--jobs=1", "--db", str(path), *as_options(settings), scenario=case.scenario)
        with closing(sqlite3.connect(path)) as db:
            for name, value in db.execute("SELECT name, value FROM metric WHERE value IS NOT NULL"):
                metrics.setdefault(name, []).append(value)
    return metrics


@dataclass
class Advised:
    """The answer of `tune` for a case."""
    program: Program
    case: Case
    advice: Json

    @cached_property
    def fix(self) -> Json:
        fix: Json = self.advice["cures"][0]
        return fix

    @cached_property
    def before(self) -> Metrics:
        return fresh_metrics(self.program, self.case, {})

    @cached_property
    def after(self) -> Metrics:
        return fresh_metrics(self.program, self.case, as_settings(self.fix["settings"]))


def not_undone(a: Advised) -> Iterator[str]:
    applied = as_settings(a.fix["settings"])
    original = as_settings([entry for row in a.advice["candidates"] if row["now"] for entry in row["settings"]])
    for command in a.case.next_commands:
        answer = a.program.ask(command, "-", "--jobs=1", *as_options(applied), scenario=a.case.scenario)
        for change in answer["changes" if command == "review" else "cures"]:
            for key, value in as_settings(change["settings"]).items():
                if key in applied and undoes(original.get(key), applied[key], value):
                    yield f"`{command}` then advises {key}={value}"


def rises(before: list[float], after: list[float], least: float) -> bool:
    error = (statistics.variance(before) / len(before) + statistics.variance(after) / len(after)) ** 0.5
    was, now = statistics.mean(before), statistics.mean(after)
    return now > FACTOR * was and now - was > max(ERRORS * error, least)


def costs_are_named(a: Advised) -> Iterator[str]:
    fix, before, after = a.fix, a.before, a.after
    measured = before.keys() | after.keys()  # only a system that replicates writes can lose them
    for metric in filter(measured.__contains__, UNSAFE):
        was, now = ([float(value > 0) for value in runs[metric]] for runs in (before, after))
        is_new = sum(was) == 0 and sum(now) > 1  # one run could be too rare for any verification
        if is_new or rises(was, now, 0):
            yield f"it adds {metric}: {sum(now):g} of {len(now)} runs instead of {sum(was):g}"
    for burden in (burden for burden in BURDENS if burden.metric in measured):
        was, now = before[burden.metric], after[burden.metric]
        if rises(was, now, burden.paces * a.case.pace + burden.count) and not re.search(burden.words, fix["cost"]):
            yield (f"{burden.metric} rises from {statistics.mean(was):.3g} to {statistics.mean(now):.3g}, "
                   f"but the cost is `{fix['cost']}`")


def keeps_half(before: list[float], after: list[float]) -> bool:
    """Whether the mean stays clearly above half of what it was."""
    if len(after) < 2:
        return False
    error = (statistics.variance(before) / 4 / len(before) + statistics.variance(after) / len(after)) ** 0.5
    return statistics.mean(after) - statistics.mean(before) / 2 > ERRORS * error


def problem_is_removed(a: Advised) -> Iterator[str]:
    """A fix for a standard failure, or for a warning, is not about the scenario's runs."""
    worst = next((f for f in a.advice["findings"] if not f["normal"] and f["kind"] in ("scenario", "calm")), None)
    if worst is None or worst["harm"] is None:
        return
    shown = [metric for metric in PROBLEMS[worst["harm"]] if len(a.before.get(metric, [])) > 1 and any(a.before[metric])]
    if shown and all(keeps_half(a.before[metric], a.after.get(metric, [])) for metric in shown):
        yield f"it is a fix for \"{worst['finding']}\", but leaves " + ", ".join(
            f"{metric} {statistics.mean(a.after[metric]):.3g} of {statistics.mean(a.before[metric]):.3g}" for metric in shown)


def main() -> int:
    program, seeds = command_line(__doc__)
    models = [system["name"] for system in program.ask("list", "systems")["systems"]] + ALGORITHMS
    # With the rulings that they apply to.
    laws = {not_undone: ("choose", "trade"), costs_are_named: ("choose",), problem_is_removed: ("choose",)}
    rulings: Counter[str] = Counter()
    broken: Counter[str] = Counter()
    for seed in seeds:
        case = draw(program, models, seed)
        advice = program.ask("tune", "-", "--jobs=1", scenario=case.scenario)
        rulings[advice["ruling"]] += 1
        advised = Advised(program, case, advice)
        for law, applies_to in laws.items():
            problems = list(law(advised)) if advice["ruling"] in applies_to else []
            broken[law.__name__] += bool(problems)
            for problem in problems:
                print(f"{law.__name__}, seed {seed}: `tune` advises {' '.join(advice['set'])}; {problem}\n"
                      f"    {json.dumps(case.scenario)}", flush=True)
    print(f"{len(seeds)} scenarios:", ", ".join(f"{count} {ruling}" for ruling, count in sorted(rulings.items())))
    for law, applies_to in laws.items():
        count = sum(rulings[ruling] for ruling in applies_to)
        print(f"{law.__name__}:", f"{broken[law.__name__]} of {count} cases failed" if count else "never applied")
    return 1 if broken.total() else 0


if __name__ == "__main__":
    sys.exit(main())
