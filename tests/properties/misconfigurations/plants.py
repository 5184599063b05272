"""Draws a healthy cluster from a seed, and plants mistakes or trouble in a copy of it."""
import copy
import json
import random
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Any

from systems import ALGORITHMS, TIMEOUTS, WITH_STORE, System
from troubles import RUN_PACES, TROUBLES, Site, Trouble

REGIONS = ("east", "west", "north")
FACTORS = (1 / 1000, 1 / 100, 1 / 30, 1 / 10, 1 / 5, 10, 30, 30, 100, 1000)


@dataclass
class Cluster:
    system: System
    members: int
    services: int = 0  # sentinels, or the servers of a replicated store
    busy: bool = False
    regions: int = 0
    settings: dict[str, Any] = field(default_factory=dict)
    overrides: dict[str, dict[str, Any]] = field(default_factory=dict)
    priorities: dict[str, int] = field(default_factory=dict)
    shares_machines: bool = False  # n1 and s1 run on the machine m1, and so on
    moved: dict[str, str] = field(default_factory=dict)  # the processes that run on another machine
    trouble: Trouble | None = None

    def without_trouble(self) -> "Cluster":
        return replace(self, trouble=None)

    def duration(self) -> float:
        return RUN_PACES * self.trouble.pace if self.trouble else 300

    def nodes(self) -> list[str]:
        return [f"n{i + 1}" for i in range(self.members)] + [f"s{i + 1}" for i in range(self.services)]

    def places(self) -> dict[str, dict[str, list[str]]]:
        """The keys `machines` and `regions` of the scenario."""
        places: dict[str, dict[str, list[str]]] = {}
        for node in self.nodes():
            machine = self.moved.get(node, f"m{node[1:]}")
            if self.shares_machines:
                places.setdefault("machines", {}).setdefault(machine, []).append(node)
            if self.regions:
                region = REGIONS[(int(machine[1:]) - 1) % self.regions]
                places.setdefault("regions", {}).setdefault(region, []).append(node)
        return places

    def text(self) -> str:
        name = self.system.name
        layout: dict[str, Any] = {"nodes": self.members, **self.places()}
        trouble = self.trouble or Trouble("", 0)
        if self.overrides or trouble.machines:
            layout["overrides"] = {**self.overrides, **trouble.machines}
        if name == "keepalived":  # with equal priorities, two routers are master for a moment at the start
            layout["priorities"] = {node: 150 - 10 * i for i, node in enumerate(self.nodes())}
        elif self.priorities:
            layout["priorities"] = self.priorities
        network: dict[str, Any] = {"latency": "200us..500us"}
        regions = layout.get("regions", {})
        if len(regions) > 1:
            network["links"] = [{"between": [a, b], "latency": "2ms..3ms"} for a in regions for b in regions if a < b]
        if trouble.links:
            network["links"] = network.get("links", []) + trouble.links
        scenario = {"duration": f"{self.duration():g}s", "algorithm" if name in ALGORITHMS else "system": name, name: self.settings,
                    "cluster": layout, "network": network, "workload": {}, "faults": trouble.faults + trouble.routine,
                    "hiccups": trouble.hiccups}
        if self.busy or self.trouble:
            interval = f"{round(trouble.pace * 100)}ms" if self.trouble else "200ms"
            scenario["workload"] = {"interval": interval, **({"guard": self.system.guard} if name in ALGORITHMS else {})}
        return "".join(f"{key}: {json.dumps(value)}\n" for key, value in scenario.items() if value)


def plain(system: System) -> Cluster:
    """The defaults, idle and in one place."""
    if system.name == "keepalived":
        return Cluster(system, 2, settings={"track_script": True})
    return Cluster(system, 3, services=3 if system.name == "redis_sentinel" else 0)


def healthy(system: System) -> list[Cluster]:
    """There are few healthy clusters, because each of them costs a review."""
    spread, other = plain(system), plain(system)
    spread.members, spread.regions, spread.busy = 3, 3, True
    other.busy = True
    if system.name in WITH_STORE:
        other.members = 2
        for cluster in (spread, other):
            cluster.services = 3
            cluster.settings = {"store": "replicated", "store_nodes": 3}
    if other.services:
        other.shares_machines = True
    else:
        other.members += 1 if system.name == "keepalived" else 2
    return [plain(system), spread, other]


# ---- Mistakes. Each changes the cluster and says how, or returns None if it does not fit the cluster. ----

def wrong_values(dice: random.Random, system: System) -> dict[str, Any]:
    """One setting, or all timeouts together, as after a mistaken unit."""
    timeouts = TIMEOUTS[system.name]
    names = dice.choice([timeouts[:1], timeouts, [dice.choice(timeouts)], [dice.choice(sorted(system.settings))]])
    while True:
        factor = dice.choice(FACTORS)
        values = {name: system.settings[name].times(factor) for name in names}
        if str(values[names[0]]) != system.settings[names[0]].default:  # a default of 1 cannot shrink
            return values


def in_words(settings: dict[str, Any]) -> str:
    return ", ".join(f"{name} {json.dumps(value)}" for name, value in settings.items())


def wrong_setting(dice: random.Random, cluster: Cluster) -> str | None:
    values = wrong_values(dice, cluster.system)
    cluster.settings.update(values)
    return in_words(values)


def member_differs(dice: random.Random, cluster: Cluster) -> str | None:
    values = wrong_values(dice, cluster.system)
    of_sentinels = cluster.system.name == "redis_sentinel" and "min-replicas-max-lag" not in values
    node = dice.choice(cluster.nodes()[cluster.members:] if of_sentinels else cluster.nodes()[:cluster.members])
    cluster.overrides[node] = {f"{cluster.system.name}.{name}": value for name, value in values.items()}
    return f"only {node} has {in_words(values)}"


def wrong_count(dice: random.Random, cluster: Cluster) -> str | None:
    if cluster.services and dice.random() < 0.5:
        cluster.services = 2
        key = "sentinels" if cluster.system.name == "redis_sentinel" else "store_nodes"
        cluster.settings[key] = cluster.services
        return f"{key} {cluster.services}"
    cluster.members = dice.choice([1, 2, 2, 4])
    return f"{cluster.members} as the number of members"


def wrong_layout(dice: random.Random, cluster: Cluster) -> str | None:
    if cluster.regions:
        cluster.regions = 2
        return "two regions"
    kind = dice.choice("ns") if cluster.services else "n"
    group = [node for node in cluster.nodes() if node[0] == kind]
    majority = group[:len(group) // 2 + 1]
    cluster.shares_machines = True
    cluster.moved = {node: "m1" for node in majority}
    return f"{' and '.join(majority)} on one machine"


def mistake_of_the_system(dice: random.Random, cluster: Cluster) -> str | None:
    """Switches and counts, for which no factor gives the wrong value."""
    name = cluster.system.name
    if name == "mongodb":
        cluster.priorities = {node: -1 for node in cluster.nodes()[1:]}
        return "only n1 may lead"
    known: dict[str, list[dict[str, Any]]] = {
        "keepalived": [{"track_script": False}, {"vrrp_script.weight": -5}],
        "patroni": [{"nofailover": True}, {"synchronous_mode": True, "synchronous_mode_strict": True}],
        "redis_sentinel": [{"min-replicas-to-write": 2}, {"min-replicas-to-write": 3}, {"quorum": 3}, {"quorum": 4}],
    }
    if name not in known:
        return None
    values = dice.choice(known[name])
    cluster.settings.update(values)
    return in_words(values)


MISTAKES: dict[Callable[[random.Random, Cluster], str | None], int] = {  # with their weights
    wrong_setting: 11, member_differs: 4, wrong_count: 2, wrong_layout: 2, mistake_of_the_system: 5,
}


# The numbers of mistakes and of troubles in a plant, with their weights.
MIXES = {(1, 0): 7, (0, 1): 7, (2, 0): 3, (1, 1): 3}


@dataclass
class Plant:
    twin: Cluster
    cluster: Cluster
    mistakes: list[str]

    def size(self) -> int:
        return len(self.mistakes) + (self.cluster.trouble is not None)

    def kind(self) -> str:
        return "two at once" if self.size() > 1 else "a mistake" if self.mistakes else "trouble"

    def words(self) -> str:
        return "; ".join([*self.mistakes, *([self.cluster.trouble.words] if self.cluster.trouble else [])])

    def troubled_twin(self) -> Cluster:
        return replace(self.twin, trouble=self.cluster.trouble)


def add_mistake(dice: random.Random, plant: Plant) -> None:
    while True:
        cluster = copy.deepcopy(plant.cluster)
        mistake = dice.choices(list(MISTAKES), list(MISTAKES.values()))[0](dice, cluster)
        earlier = {name: value for name, value in plant.cluster.settings.items() if plant.twin.settings.get(name) != value}
        keeps_earlier = all(cluster.settings[name] == value for name, value in earlier.items()) and all(
            cluster.overrides[node] == values for node, values in plant.cluster.overrides.items())
        if mistake and keeps_earlier and cluster.text() != plant.cluster.text():
            plant.cluster = cluster
            plant.mistakes.append(mistake)
            return


def add_trouble(dice: random.Random, plant: Plant, pace: float) -> None:
    """The trouble hits only processes that the twin has, too."""
    cluster = plant.cluster
    members = [node for node in cluster.nodes()[:cluster.members] if node in plant.twin.nodes()]
    others = cluster.nodes()[cluster.members:] or (["s1"] if cluster.system.name in WITH_STORE else [])
    if len(members) > 1:
        cluster.trouble = dice.choice(TROUBLES)(Site(dice, float(f"{pace:.1g}"), members, others, bool(cluster.overrides)))


def draw(seed: int, attempt: int, systems: list[System], pace_of: Callable[[Cluster], float]) -> Plant:
    """The systems take turns, so that few seeds reach all of them. All attempts of a seed have the same twin and mix."""
    first = random.Random(seed)
    twin = first.choice(healthy(systems[seed % len(systems)]))
    mistakes, troubles = first.choices(list(MIXES), list(MIXES.values()))[0]
    dice = random.Random(f"{seed} {attempt}")
    plant = Plant(twin, copy.deepcopy(twin), [])
    for _ in range(mistakes):
        add_mistake(dice, plant)
    if troubles:
        add_trouble(dice, plant, pace_of(twin))
    return plant
