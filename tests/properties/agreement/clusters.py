"""Draws a cluster with regions, machines and faults from a seed."""
import json
import random
from dataclasses import dataclass
from typing import Any

WITH_STORE = ("curator", "kafka_zookeeper", "kubernetes", "patroni")
FAULTS = ("crash", "kill", "stop", "pause", "isolate", "disk_stall", "partition", "block")


@dataclass
class Cluster:
    seed: int
    members: list[str]
    services: list[str]  # sentinels, or the servers of a store
    machines: dict[str, list[str]]
    regions: dict[str, list[str]]  # their machines
    special: set[str]  # members with a priority or a role of their own
    scenario: dict[str, Any]

    def text(self) -> str:
        return "".join(f"{key}: {json.dumps(value)}\n" for key, value in self.scenario.items())

    def nodes_of(self, name: str) -> list[str]:
        """The processes of a region or a machine, or the process itself."""
        if name in self.regions:
            return [node for machine in self.regions[name] for node in self.machines[machine]]
        return self.machines.get(name, [name])

    def shape(self, name: str) -> str:
        """Two processes, machines or regions are alike if they have the same shape."""
        places = [*self.regions, *self.machines]
        around = [place for place in places if set(self.nodes_of(name)) <= set(self.nodes_of(place))]
        return " in ".join(self._content(part) for part in [name, *around])

    def _content(self, name: str) -> str:
        parts = self.regions.get(name) or self.machines.get(name)
        if parts is None:
            return name if name in self.special else name[0]
        return "(" + " ".join(sorted(self._content(part) for part in parts)) + ")"


def draw_settings(dice: random.Random, system: str, members: int) -> tuple[dict[str, Any], int]:
    """Returns the settings of the system, and the number of its services."""
    if system in WITH_STORE:
        return ({"store": "replicated", "store_nodes": 3}, 3) if dice.random() < 0.6 else ({}, 1)
    if system == "redis_sentinel":
        return {"quorum": dice.choice([3, 2]), "down-after-milliseconds": dice.choice([5000, 30000])}, 3
    if system == "mongodb" and members > 2 and dice.random() < 0.4:
        return {"arbiters": 1}, 0
    return {}, 0


def draw_fault(dice: random.Random, cluster: Cluster, at: int) -> dict[str, Any]:
    kind = dice.choice(FAULTS)
    places = [*cluster.machines, *cluster.regions]
    fault: dict[str, Any] = {"at": f"{at}s"}
    if dice.random() < 0.65:
        fault["for"] = f"{dice.choice([1, 8, 50])}s"
    if kind == "block":
        fault[kind] = dict(zip(("from", "to"), dice.sample(list(cluster.machines), 2)))
    elif kind == "partition":
        fault[kind] = [dice.choice(places)]
    else:
        fault[kind] = "leader" if dice.random() < 0.6 else dice.choice(places)
    return fault


def draw_layout(dice: random.Random, cluster: Cluster) -> None:
    together = dice.random() < 0.5
    for i, member in enumerate(cluster.members):
        cluster.machines[f"m{i + 1}"] = [member]
    for i, service in enumerate(cluster.services):
        cluster.machines.setdefault(f"m{i + 1}" if together else f"x{i + 1}", []).append(service)
    count = min(dice.choice([1, 2, 3]), len(cluster.machines))
    if count > 1:
        names = ("east", "west", "north")[:count]
        cluster.regions = {name: list(cluster.machines)[i::count] for i, name in enumerate(names)}


def describe_network(dice: random.Random, regions: list[str]) -> dict[str, Any]:
    network: dict[str, Any] = {"latency": "200us..500us"}
    far = dice.choice(["2ms..3ms", "30ms..35ms"])
    if regions:
        network["links"] = [{"between": [a, b], "latency": far} for a in regions for b in regions if a < b]
    return network


def draw(seed: int, systems: list[str]) -> Cluster:
    """The systems take turns, so that few seeds reach all of them."""
    dice = random.Random(seed)
    system = systems[seed % len(systems)]
    count = dice.choice([2, 3] if system in (*WITH_STORE, "keepalived", "redis_sentinel") else [3, 3, 4, 5])
    settings, services = draw_settings(dice, system, count)
    cluster = Cluster(seed, [f"n{i + 1}" for i in range(count)], [f"s{i + 1}" for i in range(services)],
                      {}, {}, set(), {})
    draw_layout(dice, cluster)
    layout: dict[str, Any] = {"nodes": count, "machines": cluster.machines}
    if cluster.regions:
        layout["regions"] = {name: cluster.nodes_of(name) for name in cluster.regions}
    if "arbiters" in settings:
        cluster.special.add(cluster.members[-1])
    if system == "keepalived":  # with equal priorities, the addresses would rank the routers
        layout["priorities"] = {member: 150 - 10 * i for i, member in enumerate(cluster.members)}
        cluster.special.update(cluster.members)
    if system == "mongodb" and dice.random() < 0.3:
        layout["priorities"] = {"n1": 2}
        cluster.special.add("n1")
    cluster.scenario = {"seed": seed, "duration": "4m", "system": system, "cluster": layout,
                        "network": describe_network(dice, list(cluster.regions))}
    if settings:
        cluster.scenario[system] = settings
    if dice.random() < 0.6:
        cluster.scenario["workload"] = {"interval": "1s"}
    # The last moment lets runs end during a failover.
    moments = sorted(dice.sample([60, 65, 100, 130, 170, 239], dice.choice([1, 2, 2, 3])))
    cluster.scenario["faults"] = [draw_fault(dice, cluster, at) for at in moments]
    return cluster
