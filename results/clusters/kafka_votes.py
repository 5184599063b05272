"""How often KRaft's first vote splits: the model's handling time, and the blind test on settled clusters.

`python3 kafka_votes.py CONCLAVE` writes kafka-predicted.csv. Commit that before you measure.
"""
import csv
import math
import sys
from statistics import mean, variance

from core import CUT, read_trials, undisturbed
from distance import quantile
from publish import Row
from series import ROOT, Series, run, times_of
from systems import KRAFT_WARM, cluster_of

PREDICTIONS = ROOT / "results/clusters/kafka-predicted.csv"
ABRUPT = ("kill", "freeze", CUT)
SPLIT_ABOVE = 2300  # ms; a failover takes at most 2.1 s without a split vote, and at least 2.5 s with one
ROUND_TRIP = 0.589 + 0.963  # ms; the mean in scenarios/clusters/kafka.yaml
IDLE = 610  # seconds after which Kafka has closed its idle connections
Z = 1.96


def trials_of(name: str) -> list[dict]:
    trials = undisturbed(read_trials(ROOT / f"results/clusters/{name}.csv"), cluster_of(name).delay_limit)
    return [trial for trial in trials if trial["action"] in ABRUPT]


def handling_time(names: list[str]) -> str:
    """The range with the mean and the variance of one message, from the stage between candidacy and leadership.

    That stage has two messages. A slow cluster is slow for both candidates, which leaves them in step. So only the
    variance counts that the stage does not share with the pre-vote before it.
    """
    stages = [[(trial["candidate"] - trial["prospective"], trial["leader"] - trial["candidate"])
               for trial in trials_of(name) if trial["leader"] <= SPLIT_ABOVE] for name in names]
    stage = mean(vote for own in stages for _, vote in own)
    relative_variance = mean(variance(math.log(vote / pre_vote) for pre_vote, vote in own) / 2 for own in stages)
    middle, reach = (stage - ROUND_TRIP) / 2, stage * math.sqrt(3 * relative_variance / 2)
    return f"{middle - reach:.0f}ms..{middle + reach:.0f}ms"


def share_of_splits(times: list[float]) -> float:
    return mean(time > SPLIT_ABOVE for time in times)


def interval_of_share(times: list[float]) -> tuple[float, float]:
    """Wilson's 95 % interval."""
    share, pull = share_of_splits(times), Z * Z / len(times)
    reach = math.sqrt(pull * share * (1 - share) + pull * pull / 4)
    return (share + pull / 2 - reach) / (1 + pull), (share + pull / 2 + reach) / (1 + pull)


def groups(times: list[float]) -> dict[str, list[float]]:
    return {"quick": [time for time in times if time <= SPLIT_ABOVE], "split": [time for time in times if time > SPLIT_ABOVE],
            "all": times}


def median_columns(name: str, predicted: float, times: list[float]) -> Row:
    """The 95 % interval lies between two of the sorted times, whatever their distribution."""
    reach = Z / 2 / math.sqrt(max(1, len(times)))
    offsets = {"p50": 0, "p50_low": -reach, "p50_high": reach + 1 / max(1, len(times))}
    return {f"model_{name}_p50_ms": f"{predicted:.0f}",
            **{f"real_{name}_{title}_ms": f"{quantile(times, min(1, 0.5 + offset)):.0f}" if times else ""
               for title, offset in offsets.items()}}


def row(series: str, leader: str, share: float, medians: dict[str, float], real: list[float]) -> Row:
    """`share` and `medians` are the model's."""
    low, high = interval_of_share(real)
    found: Row = {"series": series, "leader": leader, "trials": len(real), "model_split_percent": f"{100 * share:.0f}",
                  "real_split_percent": f"{100 * share_of_splits(real):.0f}",
                  "real_split_percent_low": f"{100 * low:.0f}", "real_split_percent_high": f"{100 * high:.0f}"}
    for name, times in groups(real).items():
        found |= median_columns(name, medians[name], times)
    return found


def blind_test() -> list[Row]:
    """The rows that compare the committed predictions with their trials."""
    rows = []
    with PREDICTIONS.open(encoding="utf8", newline="") as lines:
        for blind in csv.DictReader(lines):
            series = f"kafka-{blind['version']}-settled"
            if times := [trial["leader"] for trial in trials_of(series)]:
                rows.append(row(series, "all three", float(blind["splits"]), {name: float(blind[name]) for name in groups([])}, times))
    return rows


def warm_test(conclave: str) -> list[Row]:
    """The rows that compare today's model with the trials in which no process was new."""
    model = run(Series(KRAFT_WARM, 0, 500, ABRUPT, start=IDLE), "system: kafka 4.1", [conclave])
    rows = []
    for title, actions in {"killed": ("kill",), "frozen": ("freeze",), "isolated": (CUT,), "all three": ABRUPT}.items():
        real = [trial["leader"] for trial in trials_of(KRAFT_WARM) if trial["action"] in actions]
        predicted = times_of(model, *actions)
        medians = {name: quantile(times, 0.5) for name, times in groups(predicted).items()}
        rows.append(row(KRAFT_WARM, title, share_of_splits(predicted), medians, real))
    return rows


def predict(conclave: str) -> None:
    rows = [["version", "splits", *groups([])]]
    for version in ("4.0", "4.1"):
        series = Series(f"kafka-{version}-settled", 0, 2000, ABRUPT, start=IDLE)
        times = times_of(run(series, "system: kafka " + version, [conclave]), *ABRUPT)
        rows.append([version, f"{share_of_splits(times):.3f}", *(f"{quantile(own, 0.5):.0f}" for own in groups(times).values())])
    PREDICTIONS.write_text("".join(",".join(row) + "\n" for row in rows), encoding="utf8")


if __name__ == "__main__":
    predict(sys.argv[1])
