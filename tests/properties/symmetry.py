"""Checks for all built-in algorithms that neither the fixed time of a fault nor the name of a member decides a test.

Each law compares variants of a steady cluster that a user would call equal. A goal fails in the share of the runs that lie
beyond its limit, so the largest difference of these shares, over all limits, is the statistic of Kolmogorov and Smirnov.
The network has a constant latency, which hides no tie.
"""
import json
import sqlite3
import subprocess
import sys
import tempfile
from bisect import bisect_right
from collections.abc import Iterator
from contextlib import closing
from itertools import combinations
from math import log, sqrt
from pathlib import Path

from runs import MS, Algorithm, Json, Program, command_line, time

FALSE_ALARMS = 1e-5  # of one comparison; there are some hundreds
FAILOVERS_TO_SETTLE = 4
# Parts of a failover by which a fault moves. No period of a timer divides all of them.
SHIFTS = [0, 0.13, 0.29, 0.61]
# These rank all members by their id, by their address, or by a configured order.
RANKED = {"ballot_leader_election", "bully", "fast_leader_election", "health_check", "hirschberg_sinclair", "invitation",
          "manual_failover", "ring", "viewstamped_replication", "vrrp"}
# Options with which all members are equal. By default, `hierarchical` first contacts the lowest id of another region.
EQUAL_WITH: dict[str, Json] = {"hierarchical": {"region_size": 4}}
FIRST_IS_CONFIGURED = {"redis_sentinel"}  # n1 is the master of a new cluster
# Options that add a timer or a choice, or take away a random time that would hide one.
OPTIONS: dict[str, list[Json]] = {
    "invitation": [{"require_majority": True}],
    "patroni": [{"synchronous_mode": True}],
}

Variants = dict[str, list[Json]]  # the faults, by the name of the variant


def settled(algorithm: Algorithm, shift: float = 0) -> str:
    return time((FAILOVERS_TO_SETTLE + shift) * algorithm.failover)


def moved_faults(algorithm: Algorithm, has_store: bool) -> Iterator[Variants]:
    """A fault at several fixed times. One that ends shows whether the timers notice it."""
    brief = time(0.8 * algorithm.failover)
    faults: list[Json] = [{"crash": "leader"}, {"isolate": "leader", "for": brief}]
    if has_store:
        faults.append({"crash": "store", "for": brief})
    for fault in faults:
        yield {f"at {settled(algorithm, shift)}": [{"at": settled(algorithm, shift), **fault}] for shift in SHIFTS}


def swapped_names(algorithm: Algorithm, _has_store: bool) -> Iterator[Variants]:
    """Each of the equal members crashes: alone, with the leader, and after the leader."""
    if algorithm.name in RANKED:
        return
    names = ["n1", "n2", "n3", "n4"][algorithm.name in FIRST_IS_CONFIGURED:]
    first, second = settled(algorithm), settled(algorithm, FAILOVERS_TO_SETTLE)
    leader = {"at": first, "crash": "leader", "for": time(2 * algorithm.failover)}
    for before, at in ([], first), ([leader], first), ([leader], second):
        yield {name: [*before, {"at": at, "crash": name}] for name in names}


def sample(program: Program, scenario: Json, seeds: range) -> list[int]:
    """The downtime of each run in milliseconds, sorted. An open outage counts as endless."""
    with tempfile.TemporaryDirectory() as folder:
        file, database = Path(folder) / "law.yaml", Path(folder) / "law.db"
        file.write_text(json.dumps(scenario), encoding="utf-8")
        done = subprocess.run([program.path, "sweep", file, "--seeds", f"{seeds[0]}..{seeds[-1]}", "--db", database, "--quiet"],
                              text=True, capture_output=True, check=False)
        if done.returncode not in (0, 1):
            raise SystemExit(f"conclave sweep: {done.stderr}{json.dumps(scenario)}")
        with closing(sqlite3.connect(database)) as connection:
            rows = connection.execute("""
                SELECT coalesce(sum(iif(open, 1e18, end_ns - begin_ns)), 0)
                FROM run LEFT JOIN outage ON run_id = run.id AND number > 0 GROUP BY run.id""").fetchall()
    return sorted(round(min(total, 1e18) / MS) for total, in rows)


def largest_difference(one: list[int], other: list[int]) -> tuple[float, int]:
    """Between the shares of runs that exceed a limit; and that limit."""
    return max((abs(bisect_right(one, limit) - bisect_right(other, limit)) / len(one), limit) for limit in {*one, *other})


def complaint(program: Program, base: Json, variants: Variants, seeds: range) -> str | None:
    # The bound below needs independent samples, so each variant has its own seeds.
    samples = {name: sample(program, base | {"faults": faults}, range(seeds.start + i * len(seeds), seeds.stop + i * len(seeds)))
               for i, (name, faults) in enumerate(variants.items())}
    assert all(len(values) == len(seeds) for values in samples.values())
    (difference, limit), one, other = max((largest_difference(samples[a], samples[b]), a, b) for a, b in combinations(samples, 2))
    if difference <= sqrt(log(2 / FALSE_ALARMS) / len(seeds)):
        return None
    return (f"the shares of runs with a downtime above {limit} ms differ by {difference:.0%}"
            f"\n    {json.dumps(base | {'faults': variants[one]})}\n    {json.dumps(base | {'faults': variants[other]})}")


def main() -> int:
    program, seeds = command_line(__doc__)
    applied = broken = 0
    for algorithm in program.algorithms():
        has_store = any(option["name"] == "store" for option in program.ask("describe", algorithm.name)["options"])
        for options in [{}, *OPTIONS.get(algorithm.name, [])]:
            base = {"algorithm": algorithm.name, algorithm.name: options, "cluster": {"nodes": 4}, "network": {"latency": "1ms"},
                    "duration": settled(algorithm, 2 * FAILOVERS_TO_SETTLE)}
            writes = {"workload": {"interval": time(0.4 * algorithm.failover)}}  # they can act as heartbeats
            equal = {algorithm.name: options | EQUAL_WITH.get(algorithm.name, {})}
            for law, scenario in (moved_faults, base), (moved_faults, base | writes), (swapped_names, base | equal):
                for variants in law(algorithm, has_store):
                    applied += 1
                    if text := complaint(program, scenario, variants, seeds):
                        broken += 1
                        print(f"{law.__name__}, {algorithm.name}: {text}")
    print(f"broken in {broken} of {applied} comparisons")
    return 1 if broken else 0


if __name__ == "__main__":
    sys.exit(main())
