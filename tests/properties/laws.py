"""Checks laws of measurement that need no expected value, on small random scenarios for Raft, Bully, lease and lock.

The first case of each broken law is shrunk. Scenarios are printed as JSON, which `conclave run -` reads.
"""
import json
import math
import re
import sys
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from itertools import combinations, pairwise

from law_scenarios import TIMEOUTS_PER_RUN, changed, milliseconds, ms, node_names, replaced, scenarios_of, smaller, without
from runs import MS, Event, Json, Program, command_line

TABLES = "elections", "leaderships", "outages"
# These describe the faults and the regions themselves, or only repeat the rows.
UNCOMPARED_METRICS = re.compile("disturb|missed|regions|wide_area|messages_per")
CUMULATIVE_METRICS = ("split_brain", "stale_writes", "lost_writes", "downtime.max", "write_outage.total", "lost_time",
                      "leader_changes", "spurious_elections", "false_failovers", "storms")
FAULTS_BY_REASON = {"crash": {"crash", "kill"}, "stop": {"stop"}, "pause": {"pause"}, "hang": {"hang"},
                    "transfer": {"transfer", "stop"}, "partition": {"partition", "isolate", "block", "busy"}}

# A law yields one of these for each comparison that it can make: whether it holds, and what is wrong otherwise.
Check = tuple[bool, str]


def problems(result: Json) -> list[str]:
    return sorted(topic["topic"] for topic in result["summary"] if topic["problem_runs"])


def measurements(result: Json) -> Json:
    """All that two equivalent runs must agree on, by name."""
    values = {name: value for name, value in result["metrics"].items() if not UNCOMPARED_METRICS.search(name)}
    values |= {"passed": result["passed"], "problems": problems(result)}
    for table in TABLES:
        for index, row in enumerate(result[table]):
            values |= {f"{table}[{index}].{column}": value for column, value in row.items()}
    return values


class Case:
    """A scenario with its result and its trace. Times are nanoseconds."""

    def __init__(self, program: Program, scenario: Json) -> None:
        self.program = program
        self.scenario = scenario
        self.timeout = milliseconds(scenario["duration"]) * MS // TIMEOUTS_PER_RUN
        self.result, self.trace = program.run_with_trace(scenario)
        self.metrics: Json = self.result["metrics"]
        self.variant_results: dict[str, Json] = {}

    def run(self, variant: Json) -> Json:
        text = json.dumps(variant)
        if text not in self.variant_results:
            self.variant_results[text] = self.program.run(variant)
        return self.variant_results[text]

    def events(self, pattern: str, begin: float = 0, end: float = math.inf) -> list[Event]:
        matches = re.compile(pattern).match
        return [event for event in self.trace if begin <= event.at <= end and matches(event.text)]

    def agrees_with(self, variant: Json, but_for: str | None = None) -> Check:
        own, other = measurements(self.result), measurements(self.run(variant))
        differences = [f"{name} {own.get(name)} becomes {other.get(name)}"
                       for name in own | other if own.get(name) != other.get(name) and not (but_for and but_for in name)]
        return not differences, f"{'; '.join(differences[:4])} in {json.dumps(variant)}"

    def lasting_faults(self) -> Iterator[tuple[Json, Json]]:
        """Each fault with fixed times and a target, and its copy that names the node which it selected."""
        for fault in self.scenario["faults"]:
            has_fixed_times = "for" in fault and "when" not in fault
            at = milliseconds(fault["at"]) * MS
            rows = [row for row in self.result["faults"] if row["kind"] in fault and row["begin_ns"] == at]
            if has_fixed_times and len(rows) == 1 and rows[0]["hit"]:  # of two such rows, either could be its own
                target = rows[0]["target"]
                yield fault, {key: target if value in ("leader", "store") else value for key, value in fault.items()}


# ---- Laws about two runs

def same_trace(case: Case) -> Iterator[Check]:
    """Equal trace hashes give equal results: add a region, and make an unused link slow."""
    members = node_names(case.scenario["cluster"]["nodes"])
    used = {frozenset((event.node, event.text.split()[1])) for event in case.events("sent")}
    unused = [pair for pair in combinations(members, 2) if frozenset(pair) not in used]
    variant = changed(case.scenario, "network", links=[{"between": pair, "latency": "400ms"} for pair in unused[:1]])
    variant = changed(variant, "cluster", regions={"eu": members})
    if case.run(variant)["trace_hash"] == case.result["trace_hash"]:
        yield case.agrees_with(variant)


def idle_fault(case: Case) -> Iterator[Check]:
    """A fault without a target changes nothing."""
    begins = {row["begin_ns"] for row in case.result["faults"]}
    for waiting in case.scenario["faults"]:
        at = milliseconds(waiting["at"]) * MS
        if "leader" not in waiting.values() or "when" in waiting or at in begins:
            continue
        fault: Json = {**waiting, "wait_for_leader": False}
        missed = Case(case.program, replaced(case.scenario, waiting, fault))
        idle = [row for row in missed.result["faults"] if not row["hit"] and not row["target"]]
        if any(fault.get(row["kind"]) == "leader" and row["begin_ns"] == at for row in idle):
            yield missed.agrees_with(replaced(missed.scenario, fault))


def halves(case: Case) -> Iterator[Check]:
    """A partition or a loss equals its two adjacent halves. A hang need not, because it ends with its process."""
    for fault, named in case.lasting_faults():
        if fault.keys() & {"isolate", "partition", "block", "loss"}:
            at, length = milliseconds(fault["at"]), milliseconds(fault["for"])
            half = length // 2
            first, second = {**named, "for": ms(half)}, {**named, "at": ms(at + half), "for": ms(length - half)}
            # Each half of a failure can be a stall.
            yield case.agrees_with(replaced(case.scenario, fault, first, second), "false_failover" if length >= 10_000 else None)


def spellings(case: Case) -> Iterator[Check]:
    """An isolation equals the blocks of its links, and a crash with `for` equals a crash and a restart."""
    for fault, named in case.lasting_faults():
        at, length = fault["at"], fault["for"]
        if node := named.get("isolate"):
            links = {"in": {"from": "all", "to": node}, "out": {"from": node, "to": "all"}}
            directions = [fault["direction"]] if "direction" in fault else list(links)
            blocks = [{"at": at, "for": length, "block": links[direction]} for direction in directions]
            yield case.agrees_with(replaced(case.scenario, fault, *blocks))
        elif node := named.get("crash"):
            end = milliseconds(at) + milliseconds(length)
            # A restart ends every fault that keeps its node down, whereas `for` ends only its own.
            ends_another = any(row["kind"] in ("crash", "kill", "stop") and row["target"] == node
                               and row["begin_ns"] <= end * MS < row["end_ns"] for row in case.result["faults"])
            if not ends_another:
                steps = {"at": at, "crash": node}, {"at": ms(end), "restart": node}
                yield case.agrees_with(replaced(case.scenario, fault, *steps))


def fault_begins(result: Json) -> list[tuple[int, str, str]]:
    return [(row["begin_ns"], row["kind"], row["target"]) for row in result["faults"]]


def continuation(case: Case, extended: Json, extended_from: str) -> Json | None:
    """A run that outlasts the extended one, and has the same faults. No fault begins in an extension, so recurring ones
    end there, and those that still waited for their leader are left out."""
    duration = max(milliseconds(case.scenario["duration"]), (extended["duration_ns"] + case.timeout) // MS)
    faults = [{**fault, "until": extended_from} if "when" in fault else fault for fault in case.scenario["faults"]]
    for count in range(len(faults), 0, -1):
        for kept in combinations(faults, count):
            result = case.run({**case.scenario, "duration": ms(duration), "faults": kept})
            if fault_begins(result) == fault_begins(extended):
                return result
    return None


def longer_run(case: Case) -> Iterator[Check]:
    """A longer run keeps the closed rows of a shorter one, and at least its problems, also those of its extension."""
    duration = ms(milliseconds(case.scenario["duration"]) * 0.65)  # just after the last fault can begin
    short = case.run({**case.scenario, "duration": duration})
    is_extended = short["duration_ns"] > milliseconds(duration) * MS
    longer = continuation(case, short, duration) if is_extended else case.result
    if longer is None:
        yield False, f"only a run of {duration} has the faults {fault_begins(short)}"
        return
    # A majority can still come to follow the last winner, even if another election has begun.
    last_won = [row for row in short["elections"] if row["outcome"] == "won"][-1:]
    unfinished = [row for row in last_won if row["recognized_ns"] is None]
    closed = {"elections": [row for row in short["elections"][:-1] if row not in unfinished],
              "outages": [row for row in short["outages"] if not row["open"]],
              "leaderships": [row for row in short["leaderships"] if row["end_reason"] != "run_ended"]}
    for table, rows in closed.items():
        for row in rows:
            yield row in longer[table], f"only a run of {duration} has {row}"
    for name in CUMULATIVE_METRICS:
        yield (short["metrics"][name] or 0) <= (longer["metrics"][name] or 0), f"a run of {duration} has more {name}"


def guards(case: Case) -> Iterator[Check]:
    """With the same leaders, a stronger guard never gives more split brain or more stale writes.

    A majority does not make fencing stronger: a write that the majority rejects raises no token, so older leaders
    go on writing. And a guard can cut one period of split brain into several, so their number is not compared.
    """
    if "workload" not in case.scenario:
        return
    unguarded = {"guard": "none", "acknowledged_by": "leader"}
    fenced = {"guard": "fencing", "acknowledged_by": "leader"}
    replicated = {"guard": "none", "acknowledged_by": "majority"}
    both = {"guard": "fencing", "acknowledged_by": "majority"}
    for pair in (unguarded, fenced), (unguarded, replicated), (replicated, both):
        weak, strong = (case.run(changed(case.scenario, "workload", **guard)) for guard in pair)
        if weak["leaderships"] == strong["leaderships"]:
            before, after = weak["metrics"], strong["metrics"]
            if before["split_brain"] == 0:
                yield after["split_brain"] == 0, f"split brain with {pair[1]}, but not with {pair[0]}"
            for name in "effective_split_brain_time", "stale_writes":
                yield after[name] <= before[name], f"more {name} with {pair[1]} than with {pair[0]}"


# ---- Laws about one run

def quiet(case: Case) -> Iterator[Check]:
    """Without faults, all elections belong to the start, there is no problem, and no invariant is excused."""
    result = case.run({**case.scenario, "faults": []})
    triggers = [row["trigger"] for row in result["elections"] if row["trigger"] != "startup"]
    # TCP's handshake exceeds Bully's default message_delay. Then a node can follow a brief leader, and really time out.
    is_too_slow = (case.scenario["algorithm"] == "bully" and "failure_timeout" not in case.scenario
                   and case.scenario.get("network", {}).get("transport") == "tcp")
    if not is_too_slow:
        yield not triggers, f"elections without a fault: {triggers}"
    # Bully's default message_delay need not suit the network.
    if case.scenario["algorithm"] != "bully" or "failure_timeout" in case.scenario:
        yield not problems(result), f"problems without a fault: {problems(result)}"
    yield not result["void_promises"], f"excused without a fault: {result['void_promises']}"


def no_slivers(case: Case) -> Iterator[Check]:
    """No leader is usable for only a few nanoseconds."""
    for earlier, later in pairwise(case.result["outages"]):
        gap = later["begin_ns"] - earlier["end_ns"]
        yield not 0 < gap < 10, f"two outages are {gap} ns apart at {earlier['end_ns']}"


def term_of(text: str) -> int:
    return int(text.partition(" term=")[2].split()[0]) if " term=" in text else 0


def writers(case: Case) -> Iterator[Check]:
    """If the writer changes eight times between the same two nodes within two timeouts, there is split brain.
    Among more nodes, a chain of orderly handovers can do that. With fencing, so can two nodes that take the lock from
    each other: a change to a higher token is a handover. A node that leads several times, and gives up each time within
    a handover, causes no split brain either. But the other node's writes are then stale."""
    has_fencing = case.scenario.get("workload", {}).get("guard") == "fencing"
    changes: defaultdict[frozenset[str], list[int]] = defaultdict(list)
    for earlier, later in pairwise(case.events("operation accepted")):
        is_handover = has_fencing and term_of(later.text) > term_of(earlier.text)
        if earlier.node != later.node and not is_handover:
            changes[frozenset((earlier.node, later.node))].append(later.at)
    for times in changes.values():
        for first, eighth in zip(times, times[7:]):
            if eighth - first < 2 * case.timeout:
                leads_again = len(case.events("leads", first, eighth)) > 1
                is_reported = case.metrics["split_brain"] > 0 or (leads_again and case.metrics["stale_writes"] > 0)
                yield is_reported, f"two nodes write in turn from {first}, without split brain"


def sole_writer(case: Case) -> Iterator[Check]:
    """If the majority accepts the writes of only one node, no other leader can commit for a whole timeout."""
    if "workload" not in case.scenario:
        return
    variant = Case(case.program, changed(case.scenario, "workload", acknowledged_by="majority"))
    accepted = {event.node for event in variant.events("operation accepted")}
    overlaps, seconds = variant.metrics["leader_overlaps"], variant.metrics["effective_split_brain_time"]
    if len(accepted) == 1 and overlaps > 0:
        yield seconds <= overlaps * case.timeout / 1e9, f"one writer, but two for {seconds} s in {json.dumps(variant.scenario)}"


def majority(case: Case) -> Iterator[Check]:
    """Bully with a majority has no overlap under its quorum lease. Without it, overlaps average at most two timeouts."""
    if case.scenario["algorithm"] != "bully":
        return
    variant = changed(without(case.scenario, "workload"), "bully", require_majority=True)
    variant["faults"] = [fault for fault in variant["faults"] if "pause" not in fault]  # Bully assumes that there are none
    metrics = case.run(variant)["metrics"]
    has_lease = "failure_timeout" in variant
    limit = 0 if has_lease else 2 * case.timeout / 1e9 * metrics["leader_overlaps"]
    yield metrics["leader_overlap_time"] <= limit, f"two leaders for {metrics['leader_overlap_time']} s in {json.dumps(variant)}"


def counts(case: Case) -> Iterator[Check]:
    """A won election counts at least the requests of its winner, and no more candidates than the trace has.
    Each message counts once, so an election that began before an earlier one was decided shares its messages with that."""
    rows = case.result["elections"]
    for row in rows:
        if row["outcome"] == "won":
            period = row["started_ns"], row["decided_ns"]
            requests = case.events(r"sent \S+ (RequestVote|Election|CreateLease) ", *period)
            sent = sum(event.node == row["winner"] for event in requests)
            first = min(other["number"] for other in rows if other["outcome"] == "won" and other["decided_ns"] >= period[0])
            messages = sum(other["messages"] for other in rows[first - 1:row["number"]])
            yield messages >= sent, f"election {row['number']} has {messages} messages; its winner sent {sent}"
            seen = len({event.node for event in case.events("campaigned", *period)} | {row["winner"]})
            yield row["candidates"] <= seen, f"election {row['number']} has {row['candidates']} candidates of {seen}"


def reasons(case: Case) -> Iterator[Check]:
    """If a trigger, the cause of an outage or the end of a leadership names a fault, there has just been one."""
    result, window = case.result, 3 * case.timeout
    # A trigger says what happened to the leader. The winner may have lost it only during its candidacy, and a
    # minority or a second winner has no `vacant_ns` that tells when.
    hangs = [row for row in result["faults"] if row["kind"] == "hang"]
    claims = []
    for row in result["elections"]:
        vacant, end = row["vacant_ns"], row["decided_ns"] or result["duration_ns"]
        is_hung = vacant and any(hang["begin_ns"] <= vacant <= hang["end_ns"] for hang in hangs)  # the trigger came later
        claims.append(("election", row["trigger"], vacant or row["started_ns"],
                       end if is_hung else vacant or row["decided_ns"] or row["started_ns"]))
    claims += [("outage", row["cause"], row["begin_ns"], row["begin_ns"]) for row in result["outages"]]
    claims += [("leadership", row["end_reason"], row["end_ns"], row["end_ns"]) for row in result["leaderships"]]
    for subject, reason, at, latest in claims:
        if reason in FAULTS_BY_REASON:
            recent = {row["kind"] for row in result["faults"] if row["begin_ns"] <= latest and at <= row["end_ns"] + window}
            if case.events("admin stop", at - window, at):  # a paused process gets the signal only when it resumes
                recent.add("stop")
            if case.events("campaigned transfer", at - window, at):  # TCP can delay the request
                recent.add("transfer")
            for deposed in case.events("stepped down higher_term", at, at):  # and the news of the successor's term
                if case.events(rf"campaigned transfer term={term_of(deposed.text) + 1}\b", 0, at):
                    recent.add("transfer")
            yield bool(recent & FAULTS_BY_REASON[reason]), f"the {subject} at {at} names a {reason}, but there is none"


def recovery(case: Case) -> Iterator[Check]:
    """If the last fault ends during an outage, the recovery lasts at least until the end of that outage."""
    ends = case.events("fault ended")
    if not ends or not all(row["hit"] for row in case.result["faults"]):  # a fault without an effect heals nothing
        return
    healed, seconds = ends[-1].at, case.metrics["recovery_time"] or 0
    for row in case.result["outages"]:
        if row["begin_ns"] <= healed < row["end_ns"]:
            rest = (row["end_ns"] - healed) / 1e9
            yield seconds > rest - 1e-6, f"recovery_time is {seconds} s, but the outage goes on for {rest} s"


# ---- The search

Law = Callable[[Case], Iterator[Check]]
LAWS: list[Law] = [same_trace, idle_fault, halves, spellings, longer_run, guards,
                   quiet, no_slivers, writers, sole_writer, majority, counts, reasons, recovery]


def violations(law: Law, case: Case) -> list[str]:
    return [complaint for holds, complaint in law(case) if not holds]


def shrink(law: Law, case: Case) -> Case:
    for scenario in smaller(case.scenario):
        candidate = Case(case.program, scenario)
        if violations(law, candidate):
            return shrink(law, candidate)
    return case


def main() -> int:
    program, seeds = command_line(__doc__)
    applied: Counter[Law] = Counter()
    broken: Counter[Law] = Counter()
    scenarios = [scenario for seed in seeds for scenario in scenarios_of(seed)]
    for scenario in scenarios:
        case, seed = Case(program, scenario), scenario["seed"]
        for law in LAWS:
            outcomes = [holds for holds, _ in law(case)]
            applied[law] += bool(outcomes)
            if not all(outcomes):
                broken[law] += 1
                shown = shrink(law, case) if broken[law] == 1 else case
                print(f"{law.__name__}, seed {seed}: {violations(law, shown)[0]}\n    {json.dumps(shown.scenario)}")
    for law in LAWS:
        outcome = f"broken in {broken[law]} of {applied[law]} scenarios" if applied[law] else "never applied"
        print(f"{law.__name__:11}  {outcome}")
    print(f"{broken.total()} violations of {len(broken)} laws in {len(scenarios)} scenarios")
    return 1 if broken else 0


if __name__ == "__main__":
    sys.exit(main())
