"""Checks the measurement of outages without knowing the right value: the same failure in other words gives the
same outage, and clients are a second witness. Consecutive seeds take one algorithm after the other."""
import json
import sys
from random import Random

from runs import Algorithm, Json, Program, command_line, time

NEVER = "100h"  # a latency


def cluster(random: Random, algorithm: Algorithm, failovers: int) -> Json:
    return {"algorithm": algorithm.name, "seed": random.randrange(1, 10**6), "cluster": {"nodes": random.choice([3, 5])},
            "duration": time(failovers * algorithm.failover),
            "network": {"latency": "1ms..3ms", "transport": random.choice(["datagram", "datagram", "tcp"])},
            "workload": {"interval": time(algorithm.failover / 10), "guard": "quorum"}}


def draw_links(random: Random) -> list[Json]:
    """Some links, each entry in one direction."""
    side = random.choice(["leader", "leader", "all", "n1", ["n1", "n2"], ["n2", "n3"]])
    outward, inward = {"from": side, "to": "all"}, {"from": "all", "to": side}
    return random.choice([[outward], [inward], [outward, inward]])


def wordings(links: list[Json], when: Json) -> dict[str, list[Json]]:
    """Lists of faults that all let nothing pass on these links."""
    return {"block": [{**when, "block": link} for link in links],
            "hold": [{**when, "hold": link} for link in links],
            "loss": [{**when, "loss": "100%", **link} for link in links],
            "latency": [{**when, "latency": NEVER, **link} for link in links]}


def time_down(run: Json, begin: float, end: float) -> float:
    return sum(max(0.0, min(o["end_ns"] / 1e9, end) - max(o["begin_ns"] / 1e9, begin)) for o in run["outages"])


def same_failure(program: Program, algorithm: Algorithm, random: Random) -> list[str]:
    """Only the time of the failure counts: afterwards, held messages arrive and lost ones do not."""
    base, links, unit = cluster(random, algorithm, 30), draw_links(random), algorithm.failover
    if len(links) == 1:  # over TCP, only a block in one direction also stops the acknowledgements of the other one
        base["network"]["transport"] = "datagram"
    is_static = "leader" not in json.dumps(links) and random.random() < 0.4
    heals = not is_static and random.random() < 0.5
    begin = 0 if is_static else random.uniform(8, 12) * unit
    end = begin + random.uniform(6, 15) * unit if heals else 30 * unit
    when = {"at": time(begin), "for": time(end - begin)} if heals else {"at": time(begin)}
    scenarios = {name: {**base, "faults": faults} for name, faults in wordings(links, when).items()}
    if is_static:
        for key, value in ("loss", "100%"), ("latency", NEVER):
            rules = [{**link, key: value} for link in links]
            scenarios[f"links with {key}"] = {**base, "network": {**base["network"], "links": rules}}
    # `slow: all` would leave out the services, and a million times 1 ms must outlast the failure.
    elif len(links) == 2 and links[0]["from"] != "all" and end < 1000:
        scenarios["slow"] = {**base, "faults": [{**when, "slow": links[0]["from"], "by": "1000000x"}]}
    runs = {name: program.run(scenario) for name, scenario in scenarios.items()}
    problems = []
    for name, run in runs.items():
        if name.startswith("links") and run["leaderships"] != runs["block"]["leaderships"]:
            continue  # a fault at 0 s lets the very first messages pass, and here they have chosen a leader
        down, blocked = time_down(run, begin, end), time_down(runs["block"], begin, end)
        served, expected = (r["metrics"]["client_availability"] for r in (run, runs["block"]))
        if abs(down - blocked) > unit:
            problems.append(f"{name}: down for {down:.3f} s, with block {blocked:.3f} s: {json.dumps(scenarios[name])}")
        elif not heals and abs(served - expected) > 0.15:
            problems.append(f"{name}: clients got {served:.0%}, with block {expected:.0%}: {json.dumps(scenarios[name])}")
    return problems


def second_witness(program: Program, algorithm: Algorithm, random: Random) -> list[str]:
    """The faults give no known reason for failed writes under a usable leader: no disk stalls, no loss is partial,
    and a leader that needs no quorum is never cut off."""
    scenario, unit = cluster(random, algorithm, 60), algorithm.failover
    when = {"at": time(random.uniform(8, 12) * unit), "for": time(random.uniform(20, 35) * unit)}
    choices: list[list[Json]] = [[{**when, kind: "leader"}] for kind in ("crash", "stop")]
    if algorithm.needs_quorum:
        choices += wordings(draw_links(random), when).values()
        choices += [[{**when, kind: random.choice(["leader", "majority", "all"])}] for kind in ("crash", "pause")]
        choices.append([{**when, "slow": random.choice(["leader", "all"]), "by": "100000x"}])
        choices.append([{**when, "latency": time(random.uniform(3, 10) * unit)}])
        choices.append([{**when, "for": time(3 * unit), "latency": NEVER}])  # TCP stays jammed afterwards
    scenario["faults"] = random.choice(choices)
    run = program.run(scenario)
    without_writes, down = run["metrics"]["write_outage.max"] or 0, time_down(run, 0, 60 * unit)
    # After a cut, TCP waits before it sends again, at most for as long as the cut has lasted.
    allowed = down * (2 if scenario["network"]["transport"] == "tcp" else 1) + 5 * unit
    if without_writes <= allowed:
        return []
    return [f"no write for {without_writes:.3f} s, but down for {down:.3f} s: {json.dumps(scenario)}"]


def main() -> int:
    program, seeds = command_line(__doc__)
    algorithms = program.algorithms()
    failed = 0
    for check in same_failure, second_witness:
        found = {seed: check(program, algorithms[seed % len(algorithms)], Random(seed)) for seed in seeds}
        for seed, problems in found.items():
            for problem in problems:
                print(f"{check.__name__}, seed {seed}: {problem}")
        count = sum(1 for problems in found.values() if problems)
        print(f"{check.__name__}: {count} of {len(seeds)} cases failed")
        failed += count
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
