"""Trouble in a cluster's environment. Its times are multiples of the pace, which is the healthy cluster's outage after a crash."""
import random
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

RUN_PACES = 60


@dataclass
class Trouble:
    words: str
    pace: float
    faults: list[dict[str, Any]] = field(default_factory=list)
    hiccups: list[dict[str, Any]] = field(default_factory=list)
    links: list[dict[str, Any]] = field(default_factory=list)
    machines: dict[str, dict[str, Any]] = field(default_factory=dict)  # for `cluster.overrides`
    routine: list[dict[str, Any]] = field(default_factory=list)  # faults that the healthy cluster has, too
    lacks_member: bool = False

    def without_cause(self) -> "Trouble":
        return Trouble("", self.pace, routine=self.routine)


@dataclass
class Site:
    """What a trouble can hit."""
    dice: random.Random
    pace: float
    members: list[str]
    others: list[str]  # the services
    has_overrides: bool

    def time(self, *paces: float) -> str:
        return "..".join(f"{max(1, round(self.pace * count * 1000))}ms" for count in paces)

    def length(self) -> str:
        shortest = self.dice.choice([0.5, 1, 1.5])
        return self.time(shortest, 1.5 * shortest)


def dead_member(site: Site) -> Trouble:
    dead, other = site.dice.sample(site.members, 2)
    return Trouble(f"{dead} is dead, and {other} reboots now and then", site.pace, [{"at": site.time(3), "crash": dead}],
                   routine=[{"every": site.time(18, 22), "for": site.time(4), "crash": other}], lacks_member=True)


def lossy_link(site: Site) -> Trouble:
    node, loss = site.dice.choice(site.members), site.dice.choice(["20%", "40%", "60%"])
    links = [{"between": [node, other], "loss": loss} for other in site.members + site.others if other != node]
    return Trouble(f"the link of {node} loses {loss}", site.pace, links=links)


def one_way_block(site: Site) -> Trouble:
    source = site.dice.choice(site.members)
    target = site.dice.choice([node for node in site.members + site.others if node != source])
    ends = {"from": source, "to": target} if site.dice.random() < 0.5 else {"from": target, "to": source}
    when = {"at": site.time(5)} if site.dice.random() < 0.5 else {"every": site.time(9, 12), "for": site.time(2, 3)}
    return Trouble(f"a block from {ends['from']} to {ends['to']}", site.pace, [{**when, "block": ends}])


def slow_disk(site: Site) -> Trouble:
    node = site.dice.choice(site.members + site.others)
    # A cure for members that differ has to repeat this override, and would bring it into the runs without trouble.
    if site.has_overrides or site.dice.random() < 0.5:
        return Trouble(f"the disk of {node} stalls", site.pace, [{"every": site.time(6, 9), "for": site.length(), "disk_stall": node}])
    return Trouble(f"the disk of {node} is slow", site.pace, machines={node: {"disk.sync": site.time(0.2, 1)}})


def pauses(site: Site) -> Trouble:
    target = site.dice.choice(["all", "all", site.dice.choice(site.members + site.others)])
    return Trouble(f"pauses of {target}", site.pace, hiccups=[{"pause": target, "every": site.time(8, 14), "for": site.length()}])


TROUBLES: list[Callable[[Site], Trouble]] = [dead_member, lossy_link, one_way_block, slow_disk, pauses]
