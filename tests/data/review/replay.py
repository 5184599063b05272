"""replay.py SERIES RULES: prints unit tests for `promtool test rules`, which play recorded series against a rule file.

A story is a list of recorded seconds. It repeats the last seconds of a step to let a state last. Each story must
fire exactly the alerts that it names.
"""
import csv
import json
import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass

Samples = dict[tuple[str, str], float]  # by member and series
STEADY = 4  # so many seconds at the end of each step are calm
SLOW, FAST = (30, 1), (5, 1)  # interval and phase of scrapes, in seconds


@dataclass
class Story:
    title: str
    seconds: list[Samples]
    fires: set[str]
    marks_stale: bool = True  # false: vanished series stay visible for 5 minutes, as through federation
    may_fire: str = "-"
    scrapes: tuple[tuple[int, int], ...] = (SLOW,)


class Recording:
    def __init__(self, path: str) -> None:
        with open(path, encoding="utf8", newline="") as file:
            rows = list(csv.DictReader(file))
        self.step = {row["series"]: int(row["second"]) for row in rows if not row["member"]}
        self.seconds: list[Samples] = [{}]
        for row in rows:
            while len(self.seconds) <= int(row["second"]):
                self.seconds.append(dict(self.seconds[-1]))
            if row["value"]:
                self.seconds[-1][row["member"], row["series"]] = float(row["value"])
            else:
                self.seconds[-1].pop((row["member"], row["series"]), None)

    def between(self, first: str, then: str) -> list[int]:
        return list(range(self.step[first], self.step[then]))

    def before(self, step: str, minutes: int) -> list[int]:
        return list(range(self.step[step] - STEADY, self.step[step])) * (60 * minutes // STEADY)

    def play(self, seconds: list[int]) -> list[Samples]:
        """Counters go on rising where the story jumps back."""
        played: list[Samples] = [{}]
        for second in seconds:
            samples, earlier = dict(self.seconds[second]), self.seconds[second - 1]
            for key, value in samples.items():
                if re.search("_(count|total)$", key[1]) and key in played[-1] and value >= earlier.get(key, value + 1):
                    samples[key] = played[-1][key] + value - earlier[key]
            played.append(samples)
        return played[1:]


def of(member: str, samples: Samples) -> dict[str, float]:
    return {series: value for (owner, series), value in samples.items() if owner == member}


def stories(r: Recording, keeps_reserve: bool) -> Iterator[Story]:
    calm, restarts = r.before("crash", 2), r.between("restarts", "crash")
    crash = calm + r.between("crash", "repair")
    lost = r.play(r.before("lost quorum", 2) + r.between("lost quorum", "end") + r.before("end", 4))
    yield Story("a rolling restart", r.play(r.before("restarts", 2) + restarts + r.before("crash", 4)), set(),
                scrapes=(SLOW, FAST))
    yield Story("a normal failover", r.play(crash + r.before("repair", 6)), set(), scrapes=(SLOW, FAST))
    yield Story("a dead leader's series stay", r.play(crash + r.before("repair", 6)), set(), marks_stale=False)
    yield Story("a member stays dead", r.play(crash + r.before("repair", 17)), set() if keeps_reserve else {"NoReserve"})
    yield Story("a lost quorum", lost, {"NoLeader"})
    yield Story("all series vanish", r.play(calm) + [{}] * 17 * 60, {"NoLeader", "NoReserve"})
    healthy = r.play(r.before("crash", 7))
    yield Story("one scrape of every member fails",
                healthy[:120] + [{key: 0 for key in healthy[0] if key[1] == "up"}] * 30 + healthy[150:], set())
    yield Story("restarts without end", r.play(calm + (restarts + r.before("crash", 1)) * 4), {"TooManyLeaderChanges"},
                may_fire="NoLeader", scrapes=(FAST,))
    # No real run gave two leaders. So the dead leader goes on as before its crash, beside its successor.
    after = r.play(r.before("repair", 7))
    dead = next(member for (member, series), value in after[0].items() if series == "up" and value == 0)
    yield Story("two leaders", [new | {(dead, series): value for series, value in of(dead, old).items()}
                                for old, new in zip(healthy, after)], {"TwoLeaders"})


def input_series(story: Story, job: str, interval: int, phase: int) -> Iterator[dict[str, str]]:
    """As Prometheus does, this spreads the scrapes of the members over the interval."""
    for member, series in sorted(set().union(*story.seconds)):
        first = (phase + int(member[1:]) * interval // 3) % interval
        values, was_there = ["_"] * first, False
        for samples in story.seconds[first::interval]:
            value = samples.get((member, series))
            values += [str(value) if value is not None else "stale" if was_there and story.marks_stale else "_"]
            values.append(f"_x{interval - 1}")
            was_there = value is not None
        name, _, labels = series.partition("{")
        yield {"series": f'{name}{{job="{job}",instance="{member}"{"," + labels if labels else "}"}', "values": " ".join(values)}


def main() -> None:
    with open(sys.argv[2], encoding="utf8") as file:
        rules = file.read()
    job, system = re.findall(r'job="(.*?)"', rules)[0], re.findall(r"alert: (\w+)NoLeader", rules)[0]
    tests = []
    for story in stories(Recording(sys.argv[1]), keeps_reserve=system in ("Patroni", "Kubernetes")):
        fired = f'ALERTS{{alertstate="firing", alertname!="{system}{story.may_fire}"}}'
        for interval, phase in story.scrapes:
            tests.append({
                "interval": "1s", "input_series": list(input_series(story, job, interval, phase)),
                "promql_expr_test": [{
                    "expr": f"group by (alertname) (count_over_time({fired}[1h])) # {story.title}, every {interval} s",
                    "eval_time": f"{len(story.seconds)}s",
                    "exp_samples": [{"labels": f'{{alertname="{system}{name}"}}', "value": 1} for name in story.fires]}]})
    json.dump({"rule_files": [sys.argv[2]], "evaluation_interval": "15s", "tests": tests}, sys.stdout)


main()
