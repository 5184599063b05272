"""Decides with plain runs whether a cluster has a harm that its healthy twin lacks."""
import re
import shlex
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from plants import Cluster, Plant
from program import FILE, Program, as_options
from systems import ALGORITHMS, SAFETY

HARMS = ["broken_promise", "stays_down", "two_writers", "lost_writes", "outage", "leader_changes"]  # the worst first
GRAVE = HARMS[:HARMS.index("outage")]
SEEDS = (1, 2, 3)
CALM_EVENTS_MAX = 300_000
EVENTS_MAX = 2_000_000  # a run that ends without a leader goes on for a hundred timeouts
TIMES_AS_LONG = 10

Fault = tuple[str, str]  # its kind and its target


class Refused(Exception):
    """Conclave does not accept the scenario."""


class Undecided(Exception):
    """A run has reached its limit of events before it showed a harm."""


@dataclass
class Subject:
    """A cluster, and the settings of `--set` that change it."""
    cluster: Cluster
    changes: Sequence[tuple[str, str]] = ()

    def settings(self) -> dict[str, Any]:
        name = self.cluster.system.name
        return {**{f"{name}.{key}": value for key, value in self.cluster.settings.items()}, **dict(self.changes)}

    def members(self) -> int:
        return int(dict(self.changes).get("cluster.nodes", self.cluster.members))

    def places(self, kind: str) -> list[str]:
        """The names of the machines or of the regions."""
        names = list(self.cluster.places().get(kind, {}))
        for key, value in self.changes:
            if key == f"cluster.{kind}":
                names = re.findall(r"([\w-]+)[\"']?\s*:", value)
            elif key.startswith(f"cluster.{kind}."):
                names.append(key.split(".", 2)[2])
        return sorted(set(names))

    def buys_safety(self) -> bool:
        return any(str(self.settings().get(key, 0)).lower() not in ("0", "false") for key in SAFETY)

    def sensible_factor(self) -> float:
        """The longest of its timeouts that lie in the sensible range, as a multiple of the default."""
        system = self.cluster.system
        key = f"{system.name}.{system.timeout}"
        values = [settings[key] for settings in (self.settings(), *self.cluster.overrides.values()) if key in settings]
        shortest, longest = system.sensible
        return max((factor for factor in map(system.factor, values) if shortest <= factor <= longest * 1.001), default=1)


@dataclass
class Failure:
    name: str
    busy: bool
    cases: list[list[Fault]]  # the faults of a case follow each other, and none of them ends

    def is_calm(self) -> bool:
        return self.cases == [[]]


def failures(subject: Subject, twin: Cluster, two_members: bool, two_processes: bool) -> list[Failure]:
    """The most common harms come first. A cluster and its twin have failures of the same names."""
    crash = ("crash", "leader")
    machines = subject.places("machines") or [f"n{i + 1}" for i in range(subject.members())]
    listed = [Failure("a calm, idle run", False, [[]]), Failure("a calm, busy run", True, [[]]),
              Failure("a crash of the busy leader", True, [[crash]]),
              Failure("a crash of the idle leader", False, [[crash]]),
              Failure("a cut of the leader", True, [[("isolate", "leader")]]),
              Failure("the loss of a machine", True, [[("crash", machine)] for machine in machines])]
    if twin.regions:
        listed.append(Failure("the loss of a region", True, [[("crash", name)] for name in subject.places("regions")]))
    if twin.system.name == "keepalived":
        listed.append(Failure("a dead service", True, [[("unhealthy", "leader")]]))
    if two_processes and twin.services:
        listed.append(Failure("a crash during the maintenance of a service", True, [[("stop", "s1"), crash]]))
    if two_members and twin.members > 3:
        listed.append(Failure("a crash during the maintenance of a member", True, [[("stop", "follower"), crash]]))
    return listed


@dataclass
class Run:
    command: str
    finished: bool
    start: float | None  # when the first leader began
    harms: dict[str, Any]

    def count(self, harm: str) -> float:
        return float(self.harms.get(harm, {}).get("count") or 0)

    def seconds(self, harm: str) -> float:
        return float(self.harms.get(harm, {}).get("seconds") or 0)

    def time_down(self) -> float:
        return self.seconds("outage") + self.seconds("stays_down")

    def outage(self) -> float:
        """The longest one. If it lasts to the end of the run, this is a lower bound."""
        outage = self.harms.get("outage", {})
        return float(max(outage.get("longest") or 0, outage.get("remaining") or 0))

    def ends_during_outage(self) -> bool:
        return self.harms.get("outage", {}).get("remaining") is not None


@dataclass
class Harm:
    name: str
    evidence: str
    command: str


@dataclass
class Oracle:
    program: Program
    twin: Cluster
    pace: float = field(init=False)  # the twin's outage after a crash; all times of the runs are multiples of it

    def __post_init__(self) -> None:
        # The outage depends on the time since the last heartbeat, so the moment varies.
        crashes = [self._run(Subject(self.twin), seed, 150, 0, f"[{{at: {30 + 1.737 * seed:.3f}s, crash: leader}}]")
                   for seed in range(1, 7)]
        self.pace = max(run.outage() for run in crashes)
        assert self.pace > 0, self.twin.text()

    def harms(self, subject: Subject) -> Iterator[list[Harm]]:
        """Yields the new harms of each run that has some, the worst first. Runs happen only as the caller asks for more."""
        # It is normal that a smaller cluster does not survive two failures at once.
        as_large = subject.members() >= self.twin.members and subject.cluster.services >= self.twin.services
        rules = (as_large and not subject.buys_safety(), as_large)
        healthy = {failure.name: failure for failure in failures(Subject(self.twin), self.twin, *rules)}
        undecided = None
        for failure in failures(subject, self.twin, *rules):
            usual = list(self._runs(Subject(self.twin), healthy[failure.name], 0))
            if not all(run.finished and not (failure.is_calm() and run.harms) for run in usual):
                raise RuntimeError(f"the twin is not healthy, or too slow, for {failure.name}: {usual}\n{self.twin.text()}")
            # A sensible timeout may cost twice its share.
            outage_max = max(TIMES_AS_LONG, 2 * subject.sensible_factor()) * max(self.pace, *(r.outage() for r in usual))
            for run in self._runs(subject, failure, outage_max):
                found = [Harm(name, f"{evidence} {'in' if failure.is_calm() else 'after'} {failure.name}", run.command)
                         for name, evidence in new_harms(run, usual, outage_max)]
                if found:
                    yield found
                elif not run.finished:
                    if failure.is_calm():  # the other runs would be as long
                        raise Undecided(run.command)
                    undecided = run.command
                    break
        if undecided:
            raise Undecided(undecided)

    def _runs(self, subject: Subject, failure: Failure, outage_max: float) -> Iterator[Run]:
        interval = self.pace / 20 if failure.busy else 0
        gap = max(5, 2 * self.pace)
        for seed in SEEDS if len(failure.cases) == 1 else SEEDS[:1]:
            start = self._start(subject, seed)
            for case in failure.cases:
                moments = [start + gap * (i + 1 + 0.137 * seed) for i in range(len(case))]
                faults = ", ".join(f"{{at: {at:.3f}s, {kind}: {target}}}" for at, (kind, target) in zip(moments, case))
                end = moments[-1] + 2 * gap if case else start + max(60, 10 * self.pace)
                run = self._run(subject, seed, end, interval, f"[{faults}]")
                if run.ends_during_outage() and run.outage() < outage_max:
                    run = self._run(subject, seed, end + outage_max, interval, f"[{faults}]")
                yield run

    def _start(self, subject: Subject, seed: int) -> float:
        """With long timeouts, the first leader comes late. The faults must wait for it."""
        for seconds in (2, 60, 3600):
            run = self._run(subject, seed, seconds, 0, "[]")
            if run.start is not None or not run.finished or "stays_down" in run.harms:
                break
        return run.start or 0

    def _run(self, subject: Subject, seed: int, seconds: float, interval: float, faults: str) -> Run:
        system = subject.cluster.system
        settings = [*subject.changes, ("duration", f"{seconds:.3f}s"), ("faults", faults),
                    ("workload.interval", f"{interval:.3f}s")]
        if system.name in ALGORITHMS and "workload.guard" not in dict(subject.changes):
            settings.append(("workload.guard", system.guard))
        options = ["--seed", str(seed), *as_options(settings),
                   "--max-events", str(CALM_EVENTS_MAX if faults == "[]" else EVENTS_MAX)]
        answer = self.program.run(subject.cluster.text(), options)
        if "error" in answer:
            raise Refused(answer["error"])
        return Run(shlex.join(["conclave", "run", FILE, *options]), answer["finished"], answer["start"],
                   {harm["harm"]: harm for harm in answer["harms"]})


def new_harms(run: Run, usual: list[Run], outage_max: float) -> Iterator[tuple[str, str]]:
    """Chance decides which member leads, and can add an election. So a count must be more than twice the twin's."""
    def is_frequent(harm: str) -> bool:
        return run.count(harm) > 2 * max(other.count(harm) for other in usual) + 1

    for name in GRAVE:
        if name in run.harms and not any(name in other.harms for other in usual):
            yield name, name
    if any("stays_down" in other.harms for other in usual):
        return
    if run.outage() >= outage_max:
        yield "outage", f"an outage of at least {run.outage():.4g} s (the limit is {outage_max:.4g} s)"
    elif is_frequent("outage"):
        yield "outage", f"{run.count('outage'):.0f} outages"
    if is_frequent("leader_changes"):
        yield "leader_changes", f"{run.count('leader_changes'):.0f} leader changes"


def outcome(program: Program, plant: Plant) -> tuple[str, list[Harm]]:
    """Says whether the mistakes are refused, undecided, harmless or harmful without the trouble, and gives the first harms.

    All programs share this answer, so that they get the same harmful mistakes. They do not share single runs,
    because a cluster and its twin must come from the same models.
    """
    cluster = plant.cluster.without_trouble()

    def decide() -> tuple[str, list[Any]]:
        try:
            harms: list[Harm] = next(Oracle(program, plant.twin).harms(Subject(cluster)), [])
        except Refused:
            return "refused", []
        except Undecided:
            return "undecided", []
        return "harmful" if harms else "harmless", [asdict(harm) for harm in harms]

    rules = [Path(__file__).read_text(encoding="utf-8"), str(Subject(cluster).sensible_factor())]
    row, harms = program.once(["outcome", *rules, plant.twin.text(), cluster.text()], decide)
    return row, [Harm(**harm) for harm in harms]
