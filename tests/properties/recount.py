"""Recomputes the headline metrics of ordinary scenarios from their traces, and compares them.

It follows the definitions of `conclave describe`, and shares no code with the observers. Times are nanoseconds.
It does not check storms, the downtime of `lock`, or the leader changes of Bully without a majority.
It checks false failovers only in runs with one fault.
"""
import json
import sys
from collections import Counter, defaultdict
from collections.abc import Iterator
from itertools import pairwise

from ordinary import Facts, draw
from runs import Event, Json, command_line

SECOND = CLIENT_TIMEOUT = 10**9
STALL_GRACE = 10 * SECOND
ROUNDING = 1e-6  # seconds
WINS = ("leads", "is the")
CHANGES = (*WINS, "stepped down", "crashed", "started", "paused", "resumed", "fault")
NAMES = ["write_outage", "elections", "leader_changes", "downtime", "failover_time", "effective_split_brain_time",
         "split_brain", "brief_return", "false_failovers"]

Period = tuple[int, int]
Check = tuple[str, bool]


def cuts(fault: Json, a: str, b: str) -> bool:
    """The trace does not name the targets of a fault, so they come from the JSON."""
    groups = [group.split() for group in fault["target"].split("|")]
    first, last = groups[0], groups[-1]
    return a != b and {"isolate": a in first or b in first,
                       "partition": any((a in group) != (b in group) for group in groups),
                       "block": (a in first and b in last) or (b in first and a in last)}.get(fault["kind"], False)


def term_of(event: Event) -> int:
    return int(event.text.rpartition("=")[2].split()[0])


def total(periods: list[Period]) -> float:
    return sum(end - begin for begin, end in periods) / SECOND


class Absences:
    """The periods in which something was missing, with the rule of brief returns."""

    def __init__(self, timeout: int) -> None:
        self.timeout = timeout
        self.periods: list[Period] = []
        self.since: int | None = None
        self.has_returned = False  # the last period ended without an election
        self.was_resumed = False

    def look(self, now: int, is_missing: bool, by_win: bool = False) -> None:
        if is_missing and self.since is None:
            is_seamless = bool(self.periods) and self.periods[-1][1] == now
            self.since = self.periods.pop()[0] if is_seamless else now
        elif not is_missing and self.since is not None:
            self.periods.append((self.since, now))
            self.since, self.has_returned = None, not by_win

    def resume_if_brief(self, now: int) -> None:
        if self.since is None and self.has_returned:
            begin, end = self.periods[-1]
            if now - end <= min(end - begin, self.timeout):
                self.since, self.was_resumed = self.periods.pop()[0], True


class Replay:
    """Who led, and which writes succeeded. It reads no row or metric of the observers."""

    def __init__(self, scenario: Json, facts: Facts, run: Json, trace: list[Event]) -> None:
        self.run, self.facts = run, facts
        self.has_fencing = scenario["workload"]["guard"] == "fencing"
        self.awake: set[str] = set()
        self.running: set[str] = set()  # paused nodes too
        self.leaders: dict[str, int] = {}  # with their tokens
        self.token = 0  # the newest that fencing has accepted
        self.wins: list[tuple[int, str]] = []
        self.outages = Absences(facts.longest_timeout)
        self.losses = Absences(facts.longest_timeout)  # of the last winner, by faults
        self.failovers: list[tuple[Period, bool]] = []  # and whether each has a brief return
        self.answers: dict[int, list[int]] = defaultdict(list)  # the times of success, by the begin of the write
        self.waiting: dict[str, list[int]] = defaultdict(list)
        self.tick = facts.interval
        for event in trace:
            if event.text.startswith("operation"):
                self.begin_writes(event.at + 1)
                self.take_answer(event)
            elif event.text.startswith(CHANGES):
                self.begin_writes(event.at)
                self.take_change(event)
        self.outages.look(run["duration_ns"], False)

    def begin_writes(self, before: int) -> None:
        """The trace lacks the begin of a write. Each acting leader gets one at each tick, and answers in order."""
        while self.tick < before:
            for leader in self.awake & self.leaders.keys():
                self.waiting[leader].append(self.tick)
            self.tick += self.facts.interval

    def take_answer(self, event: Event) -> None:
        waiting = self.waiting[event.node]
        if not event.text.startswith("operation accepted"):
            del waiting[-1:]
            return
        if waiting and event.at - (begin := waiting.pop(0)) <= CLIENT_TIMEOUT:
            self.answers[begin].append(event.at)
        if self.has_fencing and term_of(event) > self.token:
            self.token = term_of(event)
            self.outages.look(event.at, self.is_down(event.at))

    def take_change(self, event: Event) -> None:
        now, node, text = event
        wins, steps_down = text.startswith(WINS) and node not in self.leaders, text.startswith("stepped down")
        self.follow_loss(event, wins, steps_down)
        if text.startswith(("started", "resumed")):
            self.awake.add(node)
            self.running.add(node)
        if text.startswith("crashed"):
            self.running.discard(node)
        if text.startswith(("crashed", "paused")):
            self.awake.discard(node)
        if text.startswith(WINS):
            self.leaders[node] = term_of(event) if self.has_fencing else 0
        if wins:
            self.wins.append((now, node))
        if self.wins and (newest := self.wins[-1][1]) in self.leaders:
            self.losses.look(now, not self.has_what_it_needs(now, newest))
        if steps_down or text.startswith("crashed"):
            self.leaders.pop(node, None)
        is_down = self.is_down(now)
        if self.facts.needs == "majority" and (wins or (steps_down and is_down)):
            self.outages.resume_if_brief(now)
        self.outages.look(now, is_down, wins)

    def follow_loss(self, event: Event, wins: bool, steps_down: bool) -> None:
        newest = self.wins[-1][1] if self.wins else None
        if newest in self.leaders and (wins or (steps_down and event.node == newest)):
            self.losses.resume_if_brief(event.at)
        if wins:
            if self.losses.since is not None:
                self.failovers.append(((self.losses.since, event.at), self.losses.was_resumed))
            self.losses = Absences(self.facts.longest_timeout)

    def has_what_it_needs(self, now: int, node: str) -> bool:
        faults = [f for f in self.run["faults"] if f["begin_ns"] <= now < f["end_ns"]]
        peers = {peer for peer in self.awake if not any(cuts(f, node, peer) for f in faults)}
        return node in peers and {"nobody": True, "store": "s1" in peers,
                                  "majority": 2 * len(peers) > self.run["nodes"]}[self.facts.needs]

    def is_usable(self, now: int, node: str) -> bool:
        """A leader that needs nobody is not usable while it is cut off from a running member with a majority."""
        faults = [f for f in self.run["faults"] if f["begin_ns"] <= now < f["end_ns"]]
        members = [f"n{i + 1}" for i in range(self.run["nodes"])]
        links = {a: {b for b in members if not any(cuts(f, a, b) for f in faults)} for a in members}
        in_majority = {a for a in members if 2 * len(links[a]) > len(members)}
        is_cut_off = node not in in_majority and bool((in_majority & self.running) - links[node])
        return self.has_what_it_needs(now, node) and not (self.facts.needs == "nobody" and is_cut_off)

    def is_down(self, now: int) -> bool:
        return bool(self.wins) and not any(token >= self.token and self.is_usable(now, node)
                                           for node, token in self.leaders.items())

    def write_outages(self) -> list[Period]:
        periods, end, interval = [], 0, self.facts.interval
        for earlier, later in pairwise(sorted(self.answers)):
            if later > earlier + interval:
                begin, end = max(earlier + interval, end), self.answers[later][0]
                periods.append((begin, end))
        if (begin := max(self.answers) + interval) + CLIENT_TIMEOUT < self.run["duration_ns"]:
            periods.append((begin, self.run["duration_ns"]))
        return periods


def check_times(replay: Replay, run: Json) -> Iterator[Check]:
    """A long delay counts as a partition, which the replay does not see. Its times are then lower bounds."""
    metrics = run["metrics"]
    has_delay = any(f["kind"] in ("latency", "slow") for f in run["faults"])
    yield "write_outage", abs(metrics["write_outage.total"] - total(replay.write_outages())) < ROUNDING
    if replay.facts.model != "lock":  # its holder is usable without the store
        excess = metrics["downtime.total"] - total(replay.outages.periods)
        yield "downtime", excess > -ROUNDING and (has_delay or excess < ROUNDING)
    if replay.facts.needs == "nobody":
        return
    reported = {row["decided_ns"]: row["vacant_ns"] for row in run["elections"] if row["outcome"] == "won"}
    for (lost, won), has_return in replay.failovers:
        vacant = reported.get(won) or won
        is_covered = (metrics.get("failover_time.max") or 0) > (won - lost) / SECOND - ROUNDING
        yield ("brief_return" if has_return else "failover_time",
               is_covered and (vacant <= lost if has_delay else vacant == lost))


def check_counts(replay: Replay, run: Json) -> Iterator[Check]:
    metrics, interval = run["metrics"], replay.facts.interval / SECOND
    moves = [old != new for (_, old), (at, new) in pairwise(replay.wins) if at > replay.facts.calm_until]
    yield "elections", metrics["elections"] == len(moves)
    if replay.facts.needs != "nobody":
        yield "leader_changes", metrics["leader_changes"] == sum(moves)
    doubles = sum(len(times) > 1 for times in replay.answers.values())
    error = abs(metrics["effective_split_brain_time"] - doubles * interval)
    yield "effective_split_brain_time", error <= (len(run["leaderships"]) - 1) * interval  # a write for each term
    if not replay.has_fencing and doubles > 3 * metrics["leader_overlaps"]:
        yield "split_brain", metrics["split_brain"] > 0


def check_false_failovers(replay: Replay, run: Json) -> Iterator[Check]:
    """The only fault decides about the first win after it. Bully's takeovers look the same in a trace."""
    if len(run["faults"]) != 1 or replay.facts.model == "bully":
        return
    fault = run["faults"][0]
    wins = [at for at, _ in replay.wins if at > fault["begin_ns"]]
    if not wins:
        yield "false_failovers", run["metrics"]["false_failovers"] == 0
        return
    took_leader = any(won == wins[0] for (_, won), _ in replay.failovers)
    is_long = fault["end_ns"] - fault["begin_ns"] >= replay.facts.timeout + STALL_GRACE
    if took_leader or fault["kind"] in ("loss", "latency", "slow"):
        is_false = not took_leader or not (is_long or fault["kind"] == "crash")
        yield "false_failovers", any(row["false_failover"] == is_false for row in run["elections"]
                                     if row["decided_ns"] == wins[0])


def main() -> int:
    program, seeds = command_line(__doc__)
    applied: Counter[str] = Counter()
    broken: Counter[str] = Counter()
    for seed in seeds:
        scenario, facts = draw(seed)
        scenario["phases"] = "fixed_writes"  # see begin_writes()
        run, trace = program.run_with_trace(scenario)
        replay = Replay(scenario, facts, run, trace)
        for name, holds in [*check_times(replay, run), *check_counts(replay, run), *check_false_failovers(replay, run)]:
            applied[name] += 1
            broken[name] += not holds
            if not holds:
                print(f"{name}, seed {seed}: {json.dumps(scenario)}")
    for name in NAMES:
        print(f"{name:26} ", f"differs in {broken[name]} of {applied[name]}" if applied[name] else "never applied")
    return 1 if broken.total() else 0


if __name__ == "__main__":
    sys.exit(main())
