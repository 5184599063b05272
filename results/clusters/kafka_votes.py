"""How often KRaft's first vote splits: the model's handling time, and the blind test on settled clusters.

`python3 kafka_votes.py CONCLAVE` writes kafka-predicted.csv. Commit that before you measure.
"""
import csv
import math
import sys
from statistics import mean, variance

from core import CUT, read_trials, undisturbed
from distance import quantile
from series import ROOT, Series, run, times_of
from systems import KRAFT_WARM, cluster_of

PREDICTIONS = ROOT / "results/clusters/kafka-predicted.csv"
ABRUPT = ("kill", "freeze", CUT)
SPLIT_ABOVE = 2300  # ms; a failover takes at most 2.1 s without a split vote, and at least 2.5 s with one
BLIND_TOLERANCE, TOLERANCE = 0.15, 0.1  # of a median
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


def share_in_words(times: list[float]) -> str:
    low, high = interval_of_share(times)
    return f"{100 * share_of_splits(times):.0f} % ({100 * low:.0f}–{100 * high:.0f})"


def groups(times: list[float]) -> dict[str, list[float]]:
    return {"quick": [time for time in times if time <= SPLIT_ABOVE], "split": [time for time in times if time > SPLIT_ABOVE],
            "all": times}


def median_cell(predicted: float, times: list[float], tolerance: float) -> str:
    """The 95 % interval lies between two of the sorted times, whatever their distribution."""
    if not times:
        return f"{predicted:.0f} / none"
    reach = Z / 2 / math.sqrt(len(times))
    low, median, high = (quantile(times, min(1, 0.5 + offset)) for offset in (-reach, 0, reach + 1 / len(times)))
    return cell(f"{predicted:.0f} / {median:.0f} ({low:.0f}–{high:.0f})", abs(predicted / median - 1) <= tolerance)


def cell(text: str, is_right: bool) -> str:
    return text if is_right else f"**{text}**"


def blind_test() -> str:
    """The rows of the table that compares the predictions with the trials."""
    rows = []
    with PREDICTIONS.open(encoding="utf8", newline="") as lines:
        for blind in csv.DictReader(lines):
            times = [trial["leader"] for trial in trials_of(f"kafka-{blind['version']}-settled")]
            share, measured, is_right = float(blind["splits"]), "none", True
            if times:
                low, high = interval_of_share(times)
                measured, is_right = share_in_words(times), low <= share <= high
            cells = [blind["version"], str(len(times)), cell(f"{100 * share:.0f} % / {measured}", is_right),
                     *(median_cell(float(blind[name]), own, BLIND_TOLERANCE) for name, own in groups(times).items())]
            rows.append(f"| {' | '.join(cells)} |")
    return "\n".join(rows)


def warm_test(conclave: str) -> str:
    """The rows that compare today's model with the trials in which no process was new."""
    model = run(Series(KRAFT_WARM, 0, 500, ABRUPT, start=IDLE), "system: kafka 4.1", [conclave])
    rows = []
    for title, actions in {"killed": ("kill",), "frozen": ("freeze",), "isolated": (CUT,), "all three": ABRUPT}.items():
        real = [trial["leader"] for trial in trials_of(KRAFT_WARM) if trial["action"] in actions]
        predicted = times_of(model, *actions)
        share, (low, high) = share_of_splits(predicted), interval_of_share(real)
        medians = [median_cell(quantile(groups(predicted)[name], 0.5), groups(real)[name], TOLERANCE) for name in ("quick", "split")]
        cells = [title, str(len(real)), cell(f"{100 * share:.0f} % / {share_in_words(real)}", low <= share <= high), *medians]
        rows.append(f"| {' | '.join(cells)} |")
    return "\n".join(rows)


def predict(conclave: str) -> None:
    rows = [["version", "splits", *groups([])]]
    for version in ("4.0", "4.1"):
        series = Series(f"kafka-{version}-settled", 0, 2000, ABRUPT, start=IDLE)
        times = times_of(run(series, "system: kafka " + version, [conclave]), *ABRUPT)
        rows.append([version, f"{share_of_splits(times):.3f}", *(f"{quantile(own, 0.5):.0f}" for own in groups(times).values())])
    PREDICTIONS.write_text("".join(",".join(row) + "\n" for row in rows), encoding="utf8")


if __name__ == "__main__":
    predict(sys.argv[1])
