"""Decides with plain runs of a scenario as written whether its trouble does harm, and whether any setting cures that."""
import json
import shlex
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from oracle import EVENTS_MAX, GRAVE, Harm, Refused, Run, Subject, Undecided
from plants import Cluster
from program import FILE, Program, as_options
from systems import SWITCHES, TIMEOUTS

SEEDS = range(5001, 5005)  # no command of the advice uses them
MORE_SEEDS = range(5001, 5013)  # before the test objects to an answer
DOWN_SHARE = 0.05  # of a run
LEFT_MAX = 0.85  # of a harm that the advice claims to cure
LONGER = (2, 3, 5)

Changes = Sequence[tuple[str, str]]


def size(runs: list[Run], harm: str) -> float:
    if harm == "outage":
        return sum(run.time_down() for run in runs)
    if harm == "leader_changes":
        return sum(run.count(harm) for run in runs)
    if harm in ("two_writers", "lost_writes"):
        return sum(run.seconds(harm) for run in runs)
    return sum(harm in run.harms for run in runs)


@dataclass
class Written:
    program: Program
    twin: Cluster  # with the trouble, but without mistakes

    def runs(self, subject: Subject, seeds: range = SEEDS) -> Iterator[Run]:
        for seed in seeds:
            options = ["--seed", str(seed), *as_options(subject.changes), "--max-events", str(EVENTS_MAX)]
            answer = self.program.run(subject.cluster.text(), options)
            command = shlex.join(["conclave", "run", FILE, *options])
            if "error" in answer:
                raise Refused(answer["error"])
            if not answer["finished"]:
                raise Undecided(command)
            yield Run(command, True, answer["start"], {harm["harm"]: harm for harm in answer["harms"]})

    def harms(self, subject: Subject, seeds: range = SEEDS) -> list[Harm]:
        """The harms of the first run that has some, the worst first. The healthy cluster has only the routine faults."""
        assert self.twin.trouble
        healthy = replace(self.twin, trouble=self.twin.trouble.without_cause())
        usual = list(self.runs(Subject(healthy)))
        changes_max = 2 * max(run.count("leader_changes") for run in usual) + 2
        down_max = 2 * max(run.time_down() for run in usual) + DOWN_SHARE * healthy.duration()
        for run in self.runs(subject, seeds):
            found = [(name, name) for name in GRAVE if name in run.harms and not any(name in other.harms for other in usual)]
            if run.time_down() > down_max:
                found.append(("outage", f"{run.time_down():.4g} s without service (the limit is {down_max:.4g} s)"))
            if run.count("leader_changes") > changes_max:
                found.append(("leader_changes", f"{run.count('leader_changes'):.0f} leader changes"))
            if found:
                return [Harm(name, f"{evidence} as written", run.command) for name, evidence in found]
        return []

    def candidates(self) -> Iterator[Changes]:
        """What an operator would try: no mistake, the system's switches, longer timeouts, and members for the dead one."""
        system = self.twin.system
        switches: list[Changes] = [[], *([switch] for switch in SWITCHES.get(system.name, []))]
        yield from switches
        for factor in (*(factor for factor in LONGER if factor < system.sensible[1]), system.sensible[1]):
            longer = [(f"{system.name}.{name}", str(system.settings[name].times(factor))) for name in TIMEOUTS[system.name]]
            yield from ([*switch, *longer] for switch in switches)
        if self.twin.trouble and self.twin.trouble.lacks_member:
            larger = replace(self.twin, members=self.twin.members + 2)
            yield [("cluster.nodes", str(larger.members)),
                   *((f"cluster.{kind}", json.dumps(places)) for kind, places in larger.places().items())]

    def cure(self) -> Changes | None:
        for changes in self.candidates():
            try:
                if not self.harms(Subject(self.twin, changes), MORE_SEEDS):
                    return changes
            except (Refused, Undecided):
                continue
        return None

    def refutation(self, advised: Subject, claims: list[str], remains: list[str], seeds: range = SEEDS) -> str | None:
        """The advice claims to cure these harms of the scenario, and names those that remain."""
        before, after = list(self.runs(Subject(advised.cluster), seeds)), list(self.runs(advised, seeds))
        found = [f"{name} remains in most runs, but the advice does not say so" for name in GRAVE
                 if name not in remains and 2 * sum(name in run.harms for run in after) > len(after)]
        for claim in claims:
            if size(before, claim) == 0 and claim == "leader_changes":
                continue  # they are too rare for these runs, which cannot refute their cure
            # Of outages and leader changes, a cure may remove either.
            shown = [name for name in ([claim] if claim in GRAVE else ["outage", "leader_changes"]) if size(before, name) > 0]
            if shown and all(size(after, name) > LEFT_MAX * size(before, name) for name in shown):
                found.append(f"{claim} remains: {size(after, shown[0]):.4g} instead of {size(before, shown[0]):.4g} in {len(seeds)} runs")
        if found and seeds != MORE_SEEDS:
            return self.refutation(advised, claims, remains, MORE_SEEDS)
        return f"{found[0]}\n    {after[0].command}" if found else None
