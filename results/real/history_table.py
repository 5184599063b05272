"""The models against the stored runs of histories.py: the table of results/clusters/README.md, and the causes of its differences."""
import math
from collections.abc import Sequence
from statistics import median
from typing import NamedTuple

from histories import HISTORIES, INTERVAL, SYSTEMS, Outcome, outcomes, read_stored
from distance import ratio_of_medians
from systems import cluster_of

MODEL_SEEDS = 100
# The differences, as "system history measure", and their cause. A fault of a model also belongs under its `leaves_out`.
CAUSES: dict[tuple[str, ...], str] = {
    ("etcd partition outage",): "**etcd** loses vote requests until a broken stream is open again; the model delivers them late.",
    ("redis_sentinel successor changes",): "**Sentinel:** both return to the old master, but the model does not count that.",
    ("patroni partition changes",): "**Patroni, partition:** the old primary's shutdown hangs, so a replica is promoted.",
    ("patroni pause changes",): "**Patroni, pause:** the old leader takes the key back in both, but the program does not log that.",
    ("consul partition outage",): "**Consul** dials a new connection for each vote request; the model waits for its only one.",
    ("kafka partition outage",): "**Kafka, partition:** real controllers connect each direction on its own.",
    ("kafka pause outage",): "**Kafka, pause:** the program computes in no time, so it splits more votes than the model and real clusters.",
    ("kube_scheduler partition outage", "zookeeper partition changes"):
        "In the other italic cells, the program's runs scatter around the model's median.",
}


class Comparison(NamedTuple):
    system: str
    history: str
    measure: str  # a field of Outcome
    model: list[float]
    program: list[float]

    def name(self) -> str:
        return f"{self.system} {self.history} {self.measure}"

    def is_large(self) -> bool:
        """The medians differ by more than 25 %. Outages must also differ by a heartbeat, and by what the client can resolve."""
        least = max(SYSTEMS[self.system].heartbeat, INTERVAL) if self.measure == "outage" else 0
        return abs(median(self.model) - median(self.program)) > max(0.25 * median(self.program), least)

    def differs(self) -> bool:
        """The difference is large, and chance does not explain it."""
        if not self.is_large():
            return False
        _, low, high = ratio_of_medians(self.model, self.program)
        return not low <= 1 <= high

    def text(self) -> str:
        ratio, low, high = ratio_of_medians(self.model, self.program)
        if 0 < ratio < math.inf and median(self.program):
            text = f"{ratio:.2f} ({low:.2f}–{high:.2f})".replace("inf", "∞")
        elif self.measure == "outage":
            text = f"{median(self.model) / 1000:.3g}/{median(self.program) / 1000:.3g} s"
        else:
            text = f"{median(self.model):g}/{median(self.program):g}"
        return f"**{text}**" if self.differs() else f"*{text}*" if self.is_large() else text


def compare(systems: Sequence[str], command: Sequence[str]) -> list[Comparison]:
    """`command` is Conclave, and options for the models."""
    found = []
    for (system, history), rows in read_stored().items():
        if system in systems:
            model = outcomes(system, history, MODEL_SEEDS, command)
            found += [Comparison(system, history, measure, [getattr(outcome, measure) for outcome in model],
                                 [float(row[measure]) for row in rows]) for measure in Outcome._fields]
    return found


def complaints(comparisons: list[Comparison], causes: dict[tuple[str, ...], str]) -> list[str]:
    """The differences without a cause, and the causes without a difference."""
    explained = [name for names in causes for name in names]
    differing = [comparison.name() for comparison in comparisons if comparison.is_large()]
    return ([f"{name}: the model differs, and CAUSES has no cause" for name in differing if name not in explained]
            + [f"{name}: CAUSES has a cause, but the model does not differ" for name in explained if name not in differing])


def cell(changes: Comparison, outage: Comparison) -> str:
    text = outage.text() if median(outage.model) or median(outage.program) else "none"
    return text if median(changes.model) == median(changes.program) else f"{text}; changes {changes.text()}"


def history_facts(conclave: str) -> dict[str, str]:
    """The figures of README.md.in. Ends the program if CAUSES does not fit the table."""
    comparisons, stored = compare(list(SYSTEMS), [conclave]), read_stored()
    if found := complaints(comparisons, CAUSES):
        raise SystemExit("\n".join(f"results/real/history_table.py: {complaint}" for complaint in found))
    pairs = {(system, history): [one for one in comparisons if one[:2] == (system, history)] for system, history in stored}
    rows = [f"| {cluster_of(system).title} {stored[system, 'pause'][0]['version']} ({len(stored[system, 'pause'])}) | "
            + " | ".join(cell(*pairs[system, history]) for history in HISTORIES) + " |" for system in SYSTEMS]
    differing = sum(any(one.differs() for one in pair) for pair in pairs.values())
    close = sum(not any(one.is_large() for one in pair) for pair in pairs.values())
    return {"histories": "\n".join([f"| program (runs) | {' | '.join(HISTORIES)} |", "| --- " * (1 + len(HISTORIES)) + "|", *rows]),
            "history_causes": "\n".join(f"- {cause}" for cause in CAUSES.values()),
            "histories_close": f"{close} of {len(pairs)}", "histories_differ": str(differing)}
