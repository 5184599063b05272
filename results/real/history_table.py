"""The models against the stored runs of histories.py: the rows of results/clusters/compared-histories.csv, and the causes of its differences."""
import math
from collections.abc import Sequence
from statistics import median
from typing import NamedTuple

from histories import INTERVAL, SYSTEMS, Outcome, outcomes, read_stored
from distance import ratio_of_medians
from publish import Row, yes_or_no
from systems import cluster_of

MODEL_SEEDS = 100
# The differences, as "system history measure", and their cause. A fault of a model also belongs under its `leaves_out`.
CAUSES: dict[tuple[str, ...], str] = {
    ("etcd partition outage",): "etcd loses vote requests until a broken stream is open again; the model delivers them late.",
    ("redis_sentinel successor changes",): "Both return to the old master, but the model does not count that.",
    ("patroni partition changes",): "The old primary's shutdown hangs, so a replica is promoted.",
    ("patroni one-way changes",): "The model keeps its leader in half of the runs; in most others, the old leader takes the key back.",
    ("patroni pause changes",): "The old leader takes the key back in both, but the program does not log that.",
    ("consul partition outage",): "Consul dials a new connection for each vote request; the model waits for its only one.",
    ("kafka partition outage",): "Real controllers connect each direction on its own.",
    ("kafka pause outage",): "The program computes in no time, so it splits more votes than the model and real clusters.",
    ("kube_scheduler partition outage",): "The program's runs scatter around the model's median.",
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


def row(one: Comparison, version: str) -> Row:
    ratios = dict(zip(("ratio", "ratio_low", "ratio_high"), ratio_of_medians(one.model, one.program)))
    return {"system": cluster_of(one.system).title, "version": version, "program_runs": len(one.program), "history": one.history,
            "measure": "outage_ms" if one.measure == "outage" else "leader_changes",
            "model_p50": f"{median(one.model):.6g}", "program_p50": f"{median(one.program):.6g}",
            **{name: f"{value:.2f}" for name, value in ratios.items()},
            "large": yes_or_no(one.is_large()), "large_and_significant": yes_or_no(one.differs()),
            "cause": next((cause for names, cause in CAUSES.items() if one.name() in names), "")}


def history_results(conclave: str) -> tuple[list[Row], str]:
    """The table, and its summary for results/accuracy.md. Ends the program if CAUSES does not fit the table."""
    comparisons, stored = compare(list(SYSTEMS), [conclave]), read_stored()
    if found := complaints(comparisons, CAUSES):
        raise SystemExit("\n".join(f"results/real/history_table.py: {complaint}" for complaint in found))
    pairs = [[one for one in comparisons if one[:2] == key] for key in stored]
    differing = sum(any(one.differs() for one in pair) for pair in pairs)
    close = sum(not any(one.is_large() for one in pair) for pair in pairs)
    return ([row(one, stored[one.system, one.history][0]["version"]) for one in comparisons],
            f"agree in {close} of {len(pairs)} cases, and differ significantly in {differing}")
