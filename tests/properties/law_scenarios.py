"""Small random scenarios for Raft, Bully, the lease and the lock, and edits of them. Times are milliseconds."""
from collections.abc import Iterator, Sequence
from random import Random

from runs import Json

ALGORITHMS = "raft", "bully", "lease"
DEFAULT_TIMEOUTS = {"raft": 200, "bully": 200, "lease": 15000, "lock": 15000}  # roughly
FAILURE_TIMEOUT = 5000
TIMEOUTS_PER_RUN = 32


def ms(number: float) -> str:
    return f"{round(number)}ms"


def milliseconds(time: str) -> int:
    return int(time.removesuffix("ms"))


def node_names(count: int) -> list[str]:
    return [f"n{i + 1}" for i in range(count)]


# ---- Drawing

def some(random: Random, **choices: Sequence[object]) -> Json:
    """Each key is present in half of the cases."""
    return {key: random.choice(values) for key, values in choices.items() if random.random() < 0.5}


def draw_fault(random: Random, algorithm: str, nodes: list[str], timeout: int) -> Json:
    """Faults favour a few nodes, so that they meet. They begin and end at odd times, when no client writes."""
    one, other = random.choice([nodes[:2], random.sample(nodes, 2)])
    target = random.choice(["leader", "leader", one, "store" if algorithm in ("lease", "lock") else nodes[-1]])
    at = ms(random.randrange(5 * timeout + 1, 20 * timeout, 2))
    length = ms(random.randrange(timeout // 2, 8 * timeout, 4))
    if algorithm == "raft" and random.random() < 0.25:
        return {"at": at, "transfer": one}
    kinds: list[Json] = [
        {"crash": target},
        {"kill": target},
        {"stop": target},
        {"pause": target},
        {"isolate": target},
        {"isolate": one},
        {"hang": "leader"},
        {"isolate": target, "direction": "in"},
        {"isolate": target, "direction": "out"},
        {"partition": [[one, other]]},
        {"block": {"between": [one, nodes[-1] if one != nodes[-1] else other]}},
        {"loss": "30%"},
        {"busy": target, "delay": ms(timeout / 3)},
        {"when": "any leads", random.choice(["hang", "pause"]): "it"},
    ]
    return {"at": at, "for": length, **random.choice(kinds)}


def draw_options(random: Random, algorithm: str, timeout: int) -> Json:
    if algorithm == "lock":  # each row of the table below draws, so another one would change all scenarios
        return some(random, stored_as=["key", "volatile_key", "connection"], watch=[False], lock_delay=[ms(timeout / 5)],
                    steps_down=["at_first_error", "when_refused"], release_checks_owner=[True, False],
                    renewal_checks_owner=[True, False])
    options = {
        "raft": some(random, pre_vote=[True], check_quorum=[True], stop_transfers=[True], leader_lease=[True]),
        "bully": some(random, require_majority=[True], takeover=[False], detection=["probe"], handoff=[True]),
        "lease": some(random, release_on_cancel=[True], identity=["node"]),
    }[algorithm]
    if timeout == DEFAULT_TIMEOUTS["lease"]:
        options |= some(random, lease_duration=["30s"])  # long enough for lease_exclusive
    return options


def draw_workload(random: Random, timeout: int) -> Json:
    return {"interval": ms(timeout / 4), "guard": random.choice(["none", "fencing", "auto"]),
            **some(random, warm_up=[ms(2 * timeout)], wind_down=[ms(timeout)], duration=[ms(timeout / 50)])}


def scenarios_of(seed: int) -> list[Json]:
    """Consecutive seeds take one algorithm after the other. A seed of the lease has a second scenario, for the lock."""
    algorithm = ALGORITHMS[seed % len(ALGORITHMS)]
    return [draw(seed, name) for name in (["lease", "lock"] if algorithm == "lease" else [algorithm])]


def draw(seed: int, algorithm: str) -> Json:
    random = Random(seed)
    timeout = random.choice([FAILURE_TIMEOUT, DEFAULT_TIMEOUTS[algorithm]])
    nodes = node_names(random.choice([3, 3, 4, 5]))
    scenario: Json = {"algorithm": algorithm, algorithm: draw_options(random, algorithm, timeout), "seed": seed,
                      "duration": ms(TIMEOUTS_PER_RUN * timeout), "cluster": {"nodes": len(nodes)}}
    if timeout == FAILURE_TIMEOUT:
        scenario["failure_timeout"] = ms(timeout)
    workload = draw_workload(random, timeout)
    scenario["network"] = some(random, latency=["1ms..5ms"], transport=["tcp"])
    scenario |= some(random, clock=[{"drift": "50ppm"}])
    if random.random() < 0.6:
        scenario["workload"] = workload
    scenario["faults"] = [draw_fault(random, algorithm, nodes, timeout) for _ in range(random.randint(1, 4))]
    return scenario


# ---- Edits; each returns a copy

def without(mapping: Json, unwanted: str) -> Json:
    return {key: value for key, value in mapping.items() if key != unwanted}


def changed(scenario: Json, section: str, **values: object) -> Json:
    return {**scenario, section: {**scenario.get(section, {}), **values}}


def replaced(scenario: Json, fault: Json, *replacements: Json) -> Json:
    faults = scenario["faults"]
    index = faults.index(fault)
    return {**scenario, "faults": [*faults[:index], *replacements, *faults[index + 1:]]}


def smaller(scenario: Json) -> Iterator[Json]:
    """The scenario without one fault, section or optional key."""
    for fault in scenario["faults"]:
        yield replaced(scenario, fault)
    for section in scenario["algorithm"], "workload", "network", "clock":
        if section in scenario:
            yield without(scenario, section)
            for key in sorted(scenario[section].keys() - {"interval", "guard"}):
                yield {**scenario, section: without(scenario[section], key)}
