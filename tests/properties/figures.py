"""Each figure in the JSON of `run` and `compare` equals the same figure from SQL, in drawn scenarios.

Half of the scenarios have hiccups, whose harmless outages have no rows. A third has a planned stop.
Percentiles of failovers are compared only if every loss of the leader had a successor, because others are estimates.
"""
import json
import math
import sqlite3
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from random import Random
from typing import Any

from ordinary import draw
from runs import Json, Program, command_line, time

RUNS = 6
OUTAGE = "SELECT (end_ns - begin_ns) / 1e9 FROM"
WON = "FROM conclave_election WHERE outcome = 'won'"
SAMPLES = {"downtime": f"{OUTAGE} outage WHERE number > 0",
           "write_outage": f"{OUTAGE} conclave_write_outage",
           "failover_time": f"SELECT failover_ms / 1e3 {WON} AND failover_ms NOTNULL",
           "detection_time": "SELECT detection_ms / 1e3 FROM conclave_election WHERE detection_ms NOTNULL",
           "election_time": f"SELECT election_ms / 1e3 {WON}",
           "reelection_time": f"SELECT election_ms / 1e3 {WON} AND trigger <> 'startup'"}
IS_CUT_OFF = ("SELECT EXISTS (SELECT 1 FROM election WHERE outcome = 'open')"
              " OR EXISTS (SELECT 1 FROM conclave_summary WHERE end_vacant_ns NOTNULL)")
IS_ESTIMATE = {"failover_time": "SELECT EXISTS (SELECT 1 FROM conclave_leader_loss WHERE outcome <> 'successor')",
               "downtime": "SELECT EXISTS (SELECT 1 FROM outage WHERE open)",
               "write_outage": "SELECT EXISTS (SELECT 1 FROM conclave_write_outage WHERE open)"}
MORE_IS_BETTER = {"availability", "client_availability", "uptime", "stability", "liveness_checks", "lock_grants",
                  "harmless_hiccups", "acknowledged_writes"}
KINDS = ["of runs", "of samples", "hidden by hiccups"]

Figures = dict[str, float | None]


def scenario_of(seed: int) -> Json:
    scenario, facts = draw(seed)
    random, timeout = Random(seed), facts.longest_timeout / 1e9
    if seed % 2 == 0:
        longest = min(timeout / 3, 0.9)
        scenario["hiccups"] = [{"pause": "all", "every": f"{time(3 * timeout)}..{time(6 * timeout)}",
                                "for": f"{time(longest / 2)}..{time(longest)}"}]
    if random.random() < 1 / 3:
        scenario["faults"].append({"at": time(2 * timeout), "for": time(timeout), "stop": "leader"})
    if seed % 4 == 0:  # its only listed outage is shorter than those of the hiccups
        scenario["faults"] = [{"at": time(3 * timeout), "transfer": "follower"}]
    del scenario["seed"]
    return scenario


def rank(values: list[float], percent: int) -> float:
    return sorted(values)[max(math.ceil(len(values) * percent / 100), 1) - 1]


def column(database: sqlite3.Connection, query: str, *arguments: str) -> list[float]:
    return [value for (value,) in database.execute(query, arguments)]


def values_of(database: sqlite3.Connection, metric: str) -> list[float]:
    return column(database, "SELECT value FROM metric WHERE name = ? AND value NOTNULL", metric)


def expected(database: sqlite3.Connection, metric: str) -> tuple[str, Figures]:
    """The kind of the metric, and its figures."""
    values = values_of(database, metric)
    family, _, statistic = metric.partition(".")
    if not values:
        return "of runs", dict.fromkeys(["estimate", "p50", "p99", "worst"])
    if family not in SAMPLES or statistic in ("max", "total"):
        return "of runs", {"estimate": max(values) if statistic == "max" else sum(values) / len(values),
                           "p1": rank(values, 1), "p50": rank(values, 50), "p99": rank(values, 99),
                           "worst": min(values) if metric in MORE_IS_BETTER else max(values)}
    figures: Figures = {"worst": max(values_of(database, f"{family}.max"))}
    samples = column(database, SAMPLES[family])
    if column(database, IS_CUT_OFF)[0] or column(database, IS_ESTIMATE.get(family, "SELECT 0"))[0]:
        return "of runs", figures
    figures.update(samples=len(samples), p1=rank(samples, 1), p50=rank(samples, 50), p99=rank(samples, 99),
                   estimate=sum(samples) / len(samples) if statistic == "mean" else rank(samples, int(statistic[1:])))
    is_hidden = max(values_of(database, f"{family}.max")) > max(samples) + 1e-6
    return "hidden by hiccups" if is_hidden else "of samples", figures


def differences(shown: Json, figures: Figures) -> Iterator[str]:
    for key, value in figures.items():
        own = shown[key]
        if (own is None) != (value is None) or (value is not None and not math.isclose(own, value, rel_tol=1e-6, abs_tol=1e-9)):
            yield f"{key} is {own}, in SQL {value}"


def summaries(program: Program, scenario: Json, path: Path, metrics: list[str]) -> Iterator[tuple[str, str, Json]]:
    asked = ["--metric", ",".join(metrics)]
    run = program.ask("run", "-", "--seeds", f"1..{RUNS}", "--jobs", "1", "--db", str(path), *asked, scenario=scenario)
    tables: Any = program.ask("compare", str(path), *asked)
    for row in run["scenarios"][0]["distributions"]:
        yield "run", row["metric"], row
    for table in tables:
        yield "compare", table["metric"], table["variants"][0]


def main() -> int:
    program, seeds = command_line(__doc__)
    metrics = [metric["name"] for metric in program.ask("list", "metrics", "--all")["metrics"]]
    applied: Counter[str] = Counter()
    failed = 0
    with tempfile.TemporaryDirectory() as folder:
        for seed in seeds:
            scenario, path = scenario_of(seed), Path(folder) / f"{seed}.db"
            shown = list(summaries(program, scenario, path, metrics))
            with closing(sqlite3.connect(path)) as database:
                problems = []
                for command, metric, row in shown:
                    kind, figures = expected(database, metric)
                    applied[kind] += 1
                    problems += [f"{command}, {metric}: {text}" for text in differences(row, figures)]
            if problems:
                failed += 1
                print(f"seed {seed}: {json.dumps(scenario)}", *problems[:6], sep="\n    ")
    for kind in KINDS:
        print(f"{kind:18}", applied[kind] or "never applied")
    print(f"{failed} of {len(seeds)} scenarios differ")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
