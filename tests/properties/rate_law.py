"""Compares the estimated rate of false failovers with a count in plain runs, for each kind of cause and distribution.

A seed draws the cluster. The cause is then made just severe enough that plain runs can count its false failovers. A
stall or a degradation is 100 times rarer in the estimate than in these runs, so that only its bias can find it.

Nine of ten estimates must lie within a factor of two of the count, and none may be clearly three times too low.
"""
import json
import math
import sqlite3
import subprocess
import sys
import tempfile
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from random import Random

from runs import Json, Program, command_line

RUN_TIMEOUTS = 300
START_TIMEOUTS = 60  # the estimate is about the steady state, so these do not count
RUNS = 400
COUNT_WANTED = 50  # in all these runs
RARITY = 100
BISECTIONS = 6


@dataclass(frozen=True)
class Cluster:
    timeout: float  # seconds
    keys: Json


ONE_SECOND = {"failure_timeout": "1s"}
PRE_VOTE = {"algorithm": "raft", "raft": {"pre_vote": True, "check_quorum": True}}
CLUSTERS = [
    Cluster(1, {"algorithm": "raft", **ONE_SECOND}),
    Cluster(1, {**PRE_VOTE, **ONE_SECOND}),
    Cluster(1, {**PRE_VOTE, **ONE_SECOND, "network": {"transport": "tcp"}}),
    Cluster(1, {"algorithm": "lease", **ONE_SECOND}),
    Cluster(1, {"algorithm": "bully", **ONE_SECOND}),
    Cluster(1, {"system": "etcd"}),
    Cluster(3.6, {"system": "keepalived", "cluster": {"priorities": {"n1": 150, "n2": 100, "n3": 50}}}),
    Cluster(10, {"system": "kubernetes"}),
    Cluster(10, {"system": "zookeeper"}),
]


def micros(seconds: float) -> str:
    return f"{max(1, round(seconds * 1e6))}us"


# About one in a thousand draws exceeds the argument.
DISTRIBUTIONS: list[Callable[[float], str]] = [
    lambda long: f"lognormal({micros(long / 12)}, 0.8)",
    lambda long: f"gamma({micros(long / 5.4)}, 0.5)",
    lambda long: f"exponential({micros(long / 6.9)})",
    lambda long: f"pareto({micros(long / 16)}, 2.5)",
    lambda long: f"weibull({micros(long / 16)}, 0.7)",
    lambda long: f"normal({micros(long / 3)}, {micros(long / 4.6)})",
    lambda long: f"uniform({micros(long / 20)}, {micros(long)})",
    lambda long: f"empirical({micros(long / 20)} x97, {micros(long / 2)} x2, {micros(long)})",
]


@dataclass(frozen=True)
class Setting:
    """A cause at one severity, from 0 to 1."""
    timeout: float
    distribution: Callable[[float], str]
    severity: float
    rarity: int

    @property
    def lengths(self) -> str:
        return self.distribution(self.timeout * 0.25 * 40 ** self.severity)

    @property
    def loss(self) -> str:
        return f"{60 * 0.03 ** (1 - self.severity):.3f}%"

    def timeouts(self, count: float) -> str:
        return micros(count * self.timeout)

    def every(self, count: float) -> str:
        return f"exponential({self.timeouts(count * self.rarity)})"

    def regularly(self, count: float) -> str:
        return f"{self.timeouts(0.7 * count * self.rarity)}..{self.timeouts(1.3 * count * self.rarity)}"


@dataclass(frozen=True)
class Cause:
    name: str
    keys: Callable[[Setting], Json]
    can_be_rare: bool = True  # its rate is proportional to its frequency


def degradation(s: Setting, **what: str) -> Json:
    return {"faults": [{"every": s.every(150), "for": f"{s.timeouts(2)}..{s.timeouts(30)}", **what}]}


def with_writes(s: Setting, keys: Json) -> Json:
    return {"workload": {"interval": s.timeouts(0.5)}, **keys}


CAUSES = [
    Cause("pauses", lambda s: {"hiccups": [{"pause": "all", "every": s.every(60), "for": s.lengths}]}),
    Cause("loss", lambda s: {"network": {"loss": s.loss}}, False),
    Cause("latency", lambda s: {"network": {"latency": s.distribution(s.timeout * 0.1 * 40 ** s.severity)}}, False),
    Cause("episodes of loss", lambda s: degradation(s, loss=s.loss)),
    Cause("regular partitions", lambda s: {"faults": [{"every": s.regularly(40), "for": s.lengths, "isolate": "leader"}]}),
    Cause("bursts", lambda s: {"network": {"loss": f"burst({3 * 0.003 ** (1 - s.severity):.4f}%, 30%, 90%, 0%)"}}, False),
    Cause("pauses and loss", lambda s: {"network": {"loss": "3%"},
                                        "hiccups": [{"pause": "all", "every": s.every(30), "for": s.lengths}]}, False),
    Cause("syncs", lambda s: with_writes(s, {"disk": {"sync": s.lengths}}), False),
    Cause("common pauses", lambda s: {"hiccups": [{"pause": "all", "together": True, "every": s.every(60), "for": s.lengths}]}),
    Cause("disk stalls", lambda s: with_writes(s, {"hiccups": [{"disk_stall": "all", "every": s.every(60), "for": s.lengths}]})),
    Cause("episodes of latency", lambda s: degradation(s, latency=s.lengths, of="leader")),
    Cause("frequent pauses", lambda s: {"hiccups": [{"pause": "all", "every": s.regularly(4), "for": s.lengths}]}, False),
    Cause("episodes of loss at the leader", lambda s: degradation(s, loss=s.loss, of="leader")),
]


@dataclass(frozen=True)
class Case:
    program: Program
    cluster: Cluster
    cause: Cause
    distribution: Callable[[float], str]

    def scenario(self, severity: float, rarity: int) -> Json:
        scenario: Json = {"duration": micros(RUN_TIMEOUTS * self.cluster.timeout), "cluster": {"nodes": 3},
                          "network": {"latency": "1ms..3ms"}}
        for keys in self.cluster.keys, self.cause.keys(Setting(self.cluster.timeout, self.distribution, severity, rarity)):
            for key, value in keys.items():
                scenario[key] = scenario.get(key, {}) | value if isinstance(value, dict) else value
        return scenario

    @property
    def rarity(self) -> int:
        return RARITY if self.cause.can_be_rare else 1

    def estimate(self, severity: float, rarity: int) -> float:
        """The count that the estimate predicts for the plain runs; infinite if the cluster has no leader."""
        scenario = self.scenario(severity, rarity) | {"duration": micros(40 * self.cluster.timeout), "runs": 1,
                                                      "objectives": ["false_failovers < 1/year"]}
        with tempfile.TemporaryDirectory() as folder:
            per_day, days = self.ask(scenario, Path(folder), "SELECT per_day, nominal_days FROM conclave_rate")
        seconds = RUNS * (RUN_TIMEOUTS - START_TIMEOUTS) * self.cluster.timeout
        return per_day * rarity * seconds / 86400 if days > 0 else math.inf

    def count(self, severity: float) -> tuple[float, float]:
        """The false failovers of the plain runs, and the standard deviation of that number."""
        query = f"""SELECT total(count), total(count * count) FROM (SELECT count(*) AS count FROM election
            WHERE false_failover AND started_ns > {START_TIMEOUTS * self.cluster.timeout}e9 GROUP BY run_id)"""
        with tempfile.TemporaryDirectory() as folder:
            count, squares = self.ask(self.scenario(severity, 1) | {"runs": RUNS}, Path(folder), query)
        return count, math.sqrt(squares)

    def ask(self, scenario: Json, folder: Path, query: str) -> tuple[float, float]:
        (folder / "s.yaml").write_text(json.dumps(scenario), encoding="utf-8")
        done = subprocess.run([self.program.path, "sweep", "s.yaml", "--quiet"], cwd=folder, capture_output=True, text=True,
                              check=False)
        if done.returncode not in (0, 1):
            raise SystemExit(f"conclave sweep: {done.stderr}{json.dumps(scenario)}")
        with closing(sqlite3.connect(folder / "s.db")) as database:
            first, second = database.execute(query).fetchone()
        return first, second

    def countable_severity(self) -> tuple[float, float]:
        """The lowest severity with enough false failovers, or else the highest one; and its estimate."""
        low, high, at_high = 0.0, 1.0, math.inf
        for _ in range(BISECTIONS):
            middle = (low + high) / 2
            estimate = self.estimate(middle, self.rarity)
            if estimate < COUNT_WANTED:
                low = middle
            else:
                high, at_high = middle, estimate
            if COUNT_WANTED <= estimate <= 4 * COUNT_WANTED:
                break
        return (high, at_high) if math.isfinite(at_high) else (low, self.estimate(low, self.rarity))


def main() -> int:
    program, seeds = command_line(__doc__)
    counted = close = missed = 0
    for seed in seeds:
        # The numbers of causes and distributions have no common divisor, so the seeds go through all pairs.
        case = Case(program, Random(seed).choice(CLUSTERS), CAUSES[seed % len(CAUSES)], DISTRIBUTIONS[seed % len(DISTRIBUTIONS)])
        severity, estimate = case.countable_severity()
        count, deviation = case.count(severity)
        # If it takes two stalls at once, the rate falls with the square of their frequency.
        if case.rarity > 1 and count / 4 <= estimate * case.rarity <= count * 4:
            estimate = case.estimate(severity, 1)
        is_counted = max(count, estimate) >= COUNT_WANTED / 2
        is_close = count / 2 <= estimate <= count * 2
        is_missed = count - 2 * deviation > 3 * estimate
        counted, close, missed = counted + is_counted, close + (is_counted and is_close), missed + is_missed
        print(f"seed {seed}: {case.cause.name}: estimated {estimate:.0f}, counted {count:.0f}", flush=True)
        if is_missed or (is_counted and not is_close):
            print(f"  {'far too low' if is_missed else 'off'}: {json.dumps(case.scenario(severity, 1))}")
    print(f"{close} of {counted} estimates are within a factor of two; {missed} are three times too low")
    return int(missed > 0 or close < 0.9 * counted or 2 * counted < len(seeds))


if __name__ == "__main__":
    sys.exit(main())
