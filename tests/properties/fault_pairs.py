"""Runs all pairs of lasting fault kinds on one node, and checks each trace with fault_rule.py."""
import argparse
import json
import subprocess
from collections import Counter
from itertools import product
from typing import NamedTuple

from fault_rule import CHECKS, LATENCY, TARGET, Effect, Fault, Run
from runs import MS, Json, Program


class Sample(NamedTuple):
    entry: Json  # the first key is the kind
    effect: Effect
    amount: int = 0

    @property
    def kind(self) -> str:
        return next(iter(self.entry))


ALL_LINKS = {"from": "all", "to": "all"}

# A kind that has a strength also has a mild sample, which must not mask the severe one.
SAMPLES = [
    Sample({"crash": TARGET}, Effect.DOWN),
    Sample({"kill": TARGET}, Effect.DOWN),
    Sample({"stop": TARGET, "grace": "20ms"}, Effect.DOWN, 20 * MS),
    Sample({"rolling_restart": TARGET, "grace": "20ms"}, Effect.DOWN, 20 * MS),
    Sample({"pause": TARGET}, Effect.PAUSED),
    Sample({"partition": [[TARGET], ["n2", "n3"]]}, Effect.CUT),
    Sample({"isolate": TARGET}, Effect.CUT),
    Sample({"block": ALL_LINKS}, Effect.CUT),
    Sample({"loss": "100%", "of": TARGET}, Effect.CUT),
    Sample({"loss": "1%", "of": TARGET}, Effect.LOSSY),
    Sample({"hold": ALL_LINKS}, Effect.HELD),
    Sample({"busy": TARGET}, Effect.BUSY),
    Sample({"busy": TARGET, "delay": "3ms"}, Effect.HANDLED_LATE, 3 * MS),
    Sample({"latency": "43ms", "of": TARGET}, Effect.DELAYED, 43 * MS),
    Sample({"latency": "11ms", "of": TARGET}, Effect.DELAYED, 11 * MS),
    Sample({"slow": TARGET, "by": "3x"}, Effect.SLOWED, 3),
    Sample({"duplicate": "100%"}, Effect.DUPLICATED, 100),
    Sample({"duplicate": "1%"}, Effect.DUPLICATED, 1),
    Sample({"disk_stall": TARGET}, Effect.DISK_STALLED),
    Sample({"unhealthy": TARGET}, Effect.INVISIBLE),
    Sample({"hang": TARGET}, Effect.INVISIBLE),
]

# The periods of the two entries, in milliseconds. The order in the file matters only at equal times.
SHAPES = {
    "nested": [(200, 560), (320, 440)],
    "staggered": [(200, 440), (320, 560)],
    "adjacent": [(200, 380), (380, 560)],
    "adjacent, the later one listed first": [(380, 560), (200, 380)],
}
DURATION = 900 * MS
TRANSPORTS = ["datagram", "tcp"]


def require_samples_of_all_lasting_kinds(program: Program) -> None:
    kinds = [kind["name"] for kind in program.ask("list", "faults")["faults"]]
    lasting = {kind for kind in kinds if program.ask("describe", kind)["lasts"] != "instant"}
    if differing := lasting ^ {sample.kind for sample in SAMPLES}:
        raise SystemExit(f"{__file__}: SAMPLES must have exactly the lasting kinds: {', '.join(sorted(differing))}")


def simulate(program: Program, pair: tuple[Sample, ...], shape: str, transport: str, seed: int) -> tuple[str, Run]:
    """Returns the text of the scenario, and its run. The seed decides whether the target leads."""
    timed = list(zip(pair, SHAPES[shape]))
    scenario = json.dumps({
        "algorithm": "raft",
        "raft": {"heartbeat_interval": "47ms", "election_timeout": "90ms..150ms"},
        "cluster": {"nodes": 3},
        "network": {"transport": transport, "latency": f"{LATENCY // MS}ms"},
        "duration": f"{DURATION // MS}ms",
        "seed": seed,
        "faults": [{"at": f"{begin}ms", "for": f"{end - begin}ms", **sample.entry} for sample, (begin, end) in timed],
    })
    done = subprocess.run([program.path, "run", "-", "--quiet", "--trace", "-"], input=scenario, text=True,
                          capture_output=True, check=False)
    if done.returncode != 0:
        raise SystemExit(f"status {done.returncode}: {done.stderr}{scenario}")
    faults = [Fault(sample.effect, sample.amount, begin * MS, end * MS) for sample, (begin, end) in timed]
    return scenario, Run(faults, transport == "tcp", DURATION, done.stdout)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="a build of conclave")
    program = Program(parser.parse_args().program)
    require_samples_of_all_lasting_kinds(program)

    applied: Counter[str] = Counter()
    failed_seeds: set[int] = set()
    plan = list(product(product(SAMPLES, repeat=2), SHAPES, TRANSPORTS))
    for seed, (pair, shape, transport) in enumerate(plan, start=1):
        scenario, run = simulate(program, pair, shape, transport, seed)
        for check in CHECKS:
            cases = list(check(run))
            applied[check.__name__] += len(cases)
            if violations := [subject for holds, subject in cases if not holds]:
                failed_seeds.add(seed)
                print(f"FAILED {check.__name__}: {pair[0].kind} and {pair[1].kind}; {shape}; {transport}")
                print(f"  {violations[0]}\n  echo '{scenario}' | {program.path} run - --trace -")

    for name, count in applied.items():
        print(f"{count:7} cases: {name}" if count else f"FAILED {name}: it never applied")
    print(f"{len(failed_seeds)} of {len(plan)} runs violate the rule")
    return 1 if failed_seeds or 0 in applied.values() else 0


if __name__ == "__main__":
    raise SystemExit(main())
