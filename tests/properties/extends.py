"""Checks that a scenario which `extends` others gives the same run as the same scenario in one file.

Each seed spreads the settings over a chain of three files. A base also holds values that a later file replaces or removes.
"""
import json
import sys
import tempfile
from pathlib import Path
from random import Random
from typing import Any

from runs import Json, command_line

Key = tuple[str, ...]
FILES = "base.yaml", "middle.yaml", "last.yaml"
NODE = "cluster", "overrides", "n1"
REQUIRED: dict[Key, list[Any]] = {
    ("algorithm",): ["raft"],
    ("cluster", "nodes"): [3, 4],
    ("duration",): ["2s", "3s"],
    ("faults",): [[{"at": "1s", "crash": "leader"}], [{"at": "900ms", "for": "500ms", "isolate": "n1"}]],
}
OPTIONAL: dict[Key, list[Any]] = {
    ("seed",): [2, 3],
    ("network", "latency"): ["2ms", "uniform(1ms, 9ms)"],
    ("network", "loss"): ["2%", "5%"],
    ("disk", "sync"): ["1ms", "2ms"],
    ("workload", "interval"): ["100ms", "200ms"],
    ("raft", "heartbeat_interval"): ["40ms", "50ms"],
    ("raft", "pre_vote"): [True, False],
    ("bully", "heartbeat_interval"): ["40ms", "50ms"],
    (*NODE, "disk", "sync"): ["3ms", "7ms"],
    (*NODE, "disk", "lie"): ["0%", "10%"],
    (*NODE, "raft", "election_timeout"): ["100ms..120ms", "400ms..500ms"],
}


def put(scenario: Json, key: Key, value: Any) -> None:
    for name in key[:-1]:
        scenario = scenario.setdefault(name, {})
    scenario[key[-1]] = value


def spelling(key: Key, random: Random) -> Key:
    """A node's setting can be nested or dotted."""
    is_dotted = key[:len(NODE)] == NODE and random.random() < 0.5
    return (*NODE, ".".join(key[len(NODE):])) if is_dotted else key


def draw(random: Random) -> tuple[Json, list[Json]]:
    """The flat scenario, and the files of the chain."""
    flat: Json = {}
    chain: list[Json] = [{"variants": [{"name": "other", "set": {"algorithm": "bully"}}]}]
    chain += [{"extends": base} for base in FILES[:-1]]
    for key, values in (REQUIRED | OPTIONAL).items():
        value = None
        for index in sorted(random.sample(range(len(FILES)), random.randint(key in REQUIRED, len(FILES)))):
            removes = value is not None and key in OPTIONAL and random.random() < 0.3
            value = None if removes else random.choice(values)
            put(chain[index], spelling(key, random), value)
        if value is not None:
            put(flat, key, value)
    return flat, chain


def main() -> int:
    program, seeds = command_line(__doc__)
    broken = 0
    for seed in seeds:
        random = Random(seed)
        flat, chain = draw(random)
        options = ["--set", f"algorithm={random.choice(['raft', 'bully'])}"]
        with tempfile.TemporaryDirectory() as folder:
            for name, scenario in zip(FILES, chain):
                (Path(folder) / name).write_text(json.dumps(scenario), encoding="utf-8")
            merged = program.ask("run", str(Path(folder) / FILES[-1]), *options)
        if merged["trace_hash"] != program.ask("run", "-", *options, scenario=flat)["trace_hash"]:
            broken += 1
            print(f"seed {seed}: with {' '.join(options)}, {FILES[-1]} and flat.yaml give different runs")
            for name, scenario in zip((*FILES, "flat.yaml"), (*chain, flat)):
                print(f"    {name}: {json.dumps(scenario)}")
    print(f"{broken} of {len(seeds)} chains differ from their flat scenario")
    return 1 if broken else 0


if __name__ == "__main__":
    sys.exit(main())
