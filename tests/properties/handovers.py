"""Checks laws about planned and unplanned changes of the leader in a healthy cluster, for all built-in algorithms.

Seed 1 has the default options, and the other seeds draw them. Scenarios are printed as JSON, which `conclave run -` reads.
"""
import json
import re
import sys
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import combinations
from random import Random

from runs import MS, Algorithm, Json, Program, command_line, time

WORDS = re.compile(r"\w+( \| \w+)+")
PLACEHOLDERS = {"count", "algorithm"}  # in the type of an option, they stand for other values
# Of the options that take a number, these switch a rule on, or take it to its limit.
NUMBERS = {"failures": 1, "attempts": 1, "min_replicas_to_write": 1}
FAILOVERS_PER_PHASE = 8  # a cluster has one phase to start, and one to recover from each fault
WRITES_PER_PHASE = 20
MAX_LATENCY_MS = 3
MAX_DELAY = 0.5  # seconds from the beginning of a phase to its fault

Check = tuple[bool, str]  # whether a law holds, and what is wrong otherwise


@dataclass(frozen=True)
class Cluster:
    """An algorithm with its options, on a network that loses nothing."""
    program: Program
    algorithm: Algorithm
    options: Json
    has_store: bool
    seed: int

    @property
    def phase(self) -> float:
        """A round number of seconds, so that a fault can coincide with a periodic timer."""
        seconds = FAILOVERS_PER_PHASE * self.algorithm.failover
        return round(seconds, -1 if seconds > 10 else 0)

    def scenario(self, *faults: Json, **keys: Json) -> Json:
        """Each phase after the first begins with one fault, unless that has its own time."""
        name = self.algorithm.name
        random = Random(f"{name} {self.seed} cluster")
        cluster: Json = {"nodes": random.choice([3, 4, 5])}
        if name == "vrrp":  # backups with equal priorities take over at the same time
            cluster["priorities"] = {f"n{number}": 40 * number for number in range(1, cluster["nodes"] + 1)}
        options = dict(self.options)
        if options.get("rules") == "etcd":  # Raft's default timeout is two ticks, and can end right after the first one
            options["heartbeat_interval"] = "30ms"
        # Half of the seeds have round times; they come in threes, so that they include both halves of the options.
        delay = 0 if (self.seed - 1) % 6 < 3 else random.uniform(0, MAX_DELAY)
        phases = 1 + sum("at" not in fault for fault in faults)
        return {"algorithm": name, name: options, "seed": self.seed, "cluster": cluster,
                "network": {"latency": f"uniform(1ms, {MAX_LATENCY_MS}ms)"}, "duration": time(phases * self.phase),
                "faults": [{"at": time(number * self.phase + delay), **fault} for number, fault in enumerate(faults, 1)],
                **keys}

    def run(self, *faults: Json, **keys: Json) -> tuple[Json, str]:
        """The result, and the text of the scenario."""
        scenario = self.scenario(*faults, **keys)
        return self.program.run(scenario), json.dumps(scenario)


def won_since(result: Json, begin: int) -> list[Json]:
    return [row for row in result["elections"] if row["outcome"] == "won" and row["decided_ns"] >= begin]


# ---- The laws

def handover(cluster: Cluster) -> Iterator[Check]:
    """If a leader gives way, on request or under load, the next election is a transfer, and none is a false failover."""
    requests: list[Json] = [{"transfer": "follower"}]
    if cluster.options.get("load_aware"):
        requests.append({"load": "leader", "to": "95%"})
    for request in requests:
        result, text = cluster.run(request)
        if not result["faults"]:  # it has waited for a leader to the end
            yield not result["leaderships"], f"the request was never made\n    {text}"
            continue
        fault = result["faults"][0]
        if not fault["hit"]:  # with fixed timeouts, there may be no leader yet
            continue
        for row in won_since(result, fault["begin_ns"])[:1]:
            yield row["trigger"] == "transfer", f"the election has the trigger {row['trigger']}\n    {text}"
            yield result["metrics"]["spurious_elections"] + result["metrics"]["false_failovers"] == 0, \
                f"an election deposed a healthy leader\n    {text}"


def stop(cluster: Cluster) -> Iterator[Check]:
    """After a graceful stop of the leader, no two of its successors lead at once.
    A leader that hands over by an election keeps its role until the request for its vote arrives."""
    # In Garcia-Molina's invitation, each node that loses its coordinator first leads a group of its own.
    if cluster.algorithm.name == "invitation" and not cluster.options.get("require_majority"):
        return
    result, text = cluster.run({"stop": "leader", "wait_for_leader": False})
    begin = result["faults"][0]["begin_ns"]
    if result["faults"][0]["hit"] and won_since(result, begin):
        for first, second in combinations(result["leaderships"], 2):
            overlap = min(first["end_ns"], second["end_ns"]) - max(first["begin_ns"], second["begin_ns"], begin)
            limit = MAX_LATENCY_MS * MS if first["begin_ns"] < begin else 0
            yield overlap <= limit, f"{first['node']} and {second['node']} both lead for {overlap} ns\n    {text}"


def failovers(cluster: Cluster) -> Iterator[Check]:
    """Each crash of the leader leads to an election with a failover time, also after restarts and a loss of data.
    Only the writes during two leaders can be stale, and one write in flight for each leader."""
    crash = {"crash": "leader", "for": time(cluster.phase / 2)}
    # The data goes before the last leader is replaced, when several nodes have led in earlier terms.
    wipe = {"at": time(4.01 * cluster.phase + MAX_DELAY), "wipe": "store" if cluster.has_store else "crashed"}
    interval = cluster.phase / WRITES_PER_PHASE
    workload = {"interval": time(interval), "guard": "none", "acknowledged_by": "resource" if cluster.seed % 2 else "leader"}
    result, text = cluster.run(crash, crash, crash, crash, wipe, workload=workload)
    leaderships = result["leaderships"]
    for at in (fault["begin_ns"] for fault in result["faults"] if fault["kind"] == "crash" and fault["hit"]):
        for successor in [row["begin_ns"] for row in leaderships if row["begin_ns"] > at][:1]:
            failover = {"trigger": "crash", "vacant_ns": at, "decided_ns": successor}
            is_counted = any(failover.items() <= row.items() for row in result["elections"])
            yield is_counted, f"no failover leads from the crash at {at} to the leader at {successor}\n    {text}"
    stale, overlap = result["metrics"]["stale_writes"], result["metrics"]["leader_overlap_time"]
    limit = len(leaderships) + (result["nodes"] - 1) * overlap / interval
    if leaderships:
        yield stale <= limit, f"{stale} writes are stale, with two leaders for {overlap} s\n    {text}"


# ---- The search

Law = Callable[[Cluster], Iterator[Check]]
LAWS: list[Law] = [handover, stop, failovers]


def other_values(option: Json) -> list[str | int]:
    if option["name"] in NUMBERS:
        return [NUMBERS[option["name"]]]
    words = option["type"].split(" | ") if WORDS.fullmatch(option["type"]) else []
    return [{"true": True, "false": False}.get(word, word)
            for word in words if word != option["default"] and word not in PLACEHOLDERS]


def clusters(program: Program, algorithm: Algorithm, seeds: range) -> Iterator[Cluster]:
    """Seeds 2 and 3 divide the options between them, and so do 4 and 5. So a small sample changes each option."""
    described = program.ask("describe", algorithm.name)["options"]
    choices = {option["name"]: values for option in described if (values := other_values(option))}
    for seed in seeds:
        random = Random(f"{algorithm.name} {seed // 2} options")
        drawn = [(name, random.choice(values), random.randrange(2)) for name, values in choices.items()]
        options = {name: value for name, value, half in drawn if seed > 1 and half == seed % 2}
        cluster = Cluster(program, algorithm, options, "store" in choices, seed)
        while options and not program.accepts(cluster.scenario()):  # some options exclude each other
            del options[random.choice(list(options))]
        yield cluster


def main() -> int:
    program, seeds = command_line(__doc__)
    applied: Counter[Law] = Counter()
    broken: Counter[Law] = Counter()
    for algorithm in program.algorithms():
        for cluster in clusters(program, algorithm, seeds):
            for law in LAWS:
                checks = list(law(cluster))
                complaints = [complaint for holds, complaint in checks if not holds]
                applied[law] += bool(checks)
                broken[law] += bool(complaints)
                if complaints:
                    print(f"{law.__name__}, {algorithm.name}, seed {cluster.seed}: {complaints[0]}")
    for law in LAWS:
        outcome = f"broken in {broken[law]} of {applied[law]} clusters" if applied[law] else "never applied"
        print(f"{law.__name__:9}  {outcome}")
    return 1 if broken.total() else 0


if __name__ == "__main__":
    sys.exit(main())
