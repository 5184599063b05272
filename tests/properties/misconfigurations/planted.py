"""Plants mistakes and trouble in healthy clusters, and checks that `review` finds and cures those that do harm."""
import argparse
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

from judge import REVIEW_SECONDS_MAX, Case, alarms, told
from oracle import Oracle
from plants import Cluster, draw, plain
from program import FILE, Program, as_options
from systems import UNSAFE_VENDORS, VENDORS, System, read_systems

CURED_PERCENT_MIN = 95
ATTEMPTS_MAX = 50
SEEDS_PER_VENDOR = 4
KINDS = ("a mistake", "trouble", "two at once")
ROWS = ("drawn", "refused", "undecided", "harmless", "harmful", "reassured", "no answer", "refuted", "advised again", "cured", "incurable",
        "in two steps", "not cured", "healthy", "false alarms")
GOOD = {"cured", "incurable", "in two steps"}


@dataclass
class Result:
    seed: int
    kind: str = ""
    summary: str = ""
    counts: Counter[str] = field(default_factory=Counter)
    problems: list[str] = field(default_factory=list)
    healthy: dict[str, str | None] = field(default_factory=dict)  # each scenario, and the report of its false alarm

    def report(self, title: str, cluster: Cluster, lines: list[str]) -> str:
        return "\n".join([f"seed {self.seed}: {title}. To repeat: ./bootstrap planted {self.seed}..{self.seed}",
                          f"cat >{FILE} <<'END'\n{cluster.text()}END", *(f"  {line}" for line in lines), ""])


class Examiner:
    def __init__(self, program: Program, checks_healthy: bool) -> None:
        self.program = program
        self.checks_healthy = checks_healthy
        self.systems: dict[str, System] = read_systems(program)

    def examine(self, seed: int) -> Result:
        result = Result(seed)
        twin = self.plant(result)
        if not self.checks_healthy:
            return result
        self.check_healthy(result, twin, f"healthy {twin.system.name}")
        if seed % SEEDS_PER_VENDOR == 0:
            self.check_vendor(result, *VENDORS[seed // SEEDS_PER_VENDOR % len(VENDORS)])
        return result

    def check_vendor(self, result: Result, vendor: str, name: str, settings: dict[str, int]) -> None:
        shipped = plain(self.systems[name])
        shipped.settings.update(settings)
        title = f"{name} with the settings of {vendor}"
        if vendor not in UNSAFE_VENDORS:
            self.check_healthy(result, shipped, title)
            return
        cut = as_options([("duration", "15m"), ("faults", "[{at: 2m, isolate: leader}]")])
        runs = (self.program.run(shipped.text(), ["--seed", str(seed), *cut]) for seed in range(1, 101))
        if not any(harm["harm"] == "two_writers" for run in runs for harm in run["harms"]):
            raise RuntimeError(f"{title} counts as unsafe, but no plain run has two writers")
        review = self.program.review(shipped.text(), REVIEW_SECONDS_MAX)
        if "error" in review or not alarms(review):
            result.counts.update(["reassured"])
            result.problems.append(result.report(f"reassured: {title}", shipped, told(review)))

    def plant(self, result: Result) -> Cluster:
        """Draws until Conclave accepts a plant, and judges that one. Returns the twin."""
        for attempt in range(ATTEMPTS_MAX):
            plant = draw(result.seed, attempt, list(self.systems.values()), lambda twin: Oracle(self.program, twin).pace)
            case = Case(self.program, plant)
            row = case.find_harms()
            result.counts.update(["drawn", row])
            if row == "refused":
                continue
            if row == "harmful":
                case.judge()
            result.counts.update(case.rows)
            result.kind = plant.kind()
            result.summary = f"{', '.join(case.rows) or row}: {plant.twin.system.name}, {plant.words()}"
            if not set(case.rows) <= GOOD:
                result.problems.append(result.report(result.summary, plant.cluster, case.lines))
            return plant.twin
        raise RuntimeError(f"seed {result.seed}: Conclave refuses {ATTEMPTS_MAX} plants in a row")

    def check_healthy(self, result: Result, cluster: Cluster, title: str) -> None:
        review = self.program.review(cluster.text(), REVIEW_SECONDS_MAX)
        raised = ["no answer"] if "error" in review else [f"not normal: {alarm['finding']}" for alarm in alarms(review)]
        report = result.report(f"false alarm: {title}", cluster, [*told(review), *raised])
        result.healthy[cluster.text()] = report if raised else None


def conclude(counts: Counter[str], by_kind: dict[str, Counter[str]]) -> bool:
    """Prints the table. Returns whether the goal is met."""
    print(f"{'':13}{'all':>5}{''.join(f'{kind:>13}' for kind in KINDS)}")
    for row in ROWS:
        parts = "" if row in ("healthy", "false alarms") else "".join(f"{by_kind[kind][row]:13}" for kind in KINDS)
        print(f"{row:13}{counts[row]:5}{parts}")
    answered = counts["cured"] + counts["incurable"]
    goals = {"review reassures": counts["reassured"] > 0,
             "plain runs refute its advice": counts["refuted"] > 0,
             "a second review advises the same setting again": counts["advised again"] > 0,
             f"fewer than {CURED_PERCENT_MIN} of 100 are cured or incurable": 100 * answered < CURED_PERCENT_MIN * counts["harmful"],
             "review raises a false alarm": counts["false alarms"] > 0}
    missed = [goal for goal, is_missed in goals.items() if is_missed]
    print(f"The goal is missed: {'; '.join(missed)}." if missed else "The goal is met.")
    return not missed


def seed_range(text: str) -> range:
    first, last = map(int, text.split(".."))
    if first > last:
        raise ValueError(text)
    return range(first, last + 1)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda path: Path(path).resolve())
    parser.add_argument("seeds", type=seed_range, help="FIRST..LAST")
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="keep the results there, and use those that it has. "
                        "The first program decides for all others which mistakes are harmful")
    parser.add_argument("--all", action="store_true", help="print a line for each seed")
    parser.add_argument("--only-plants", action="store_true", help="review no healthy clusters")
    asked = parser.parse_args()
    if not asked.program.is_file() or asked.jobs < 1:
        parser.error("the program must be a file, and --jobs must be at least 1")
    counts: Counter[str] = Counter()
    by_kind: dict[str, Counter[str]] = {kind: Counter() for kind in KINDS}
    healthy: dict[str, str | None] = {}
    with tempfile.TemporaryDirectory() as work, ThreadPoolExecutor(asked.jobs) as pool:
        folder = asked.keep or Path(work)
        folder.mkdir(parents=True, exist_ok=True)
        examiner = Examiner(Program(asked.program, folder), not asked.only_plants)
        for result in pool.map(examiner.examine, asked.seeds):
            counts.update(result.counts)
            by_kind[result.kind].update(result.counts)
            new_alarms = [report for text, report in result.healthy.items() if report and text not in healthy]
            healthy.update(result.healthy)
            if asked.all:
                print(f"{result.seed:5} {result.summary}", flush=True)
            for problem in [*result.problems, *new_alarms]:
                print(problem, flush=True)
    counts.update({"healthy": len(healthy), "false alarms": sum(report is not None for report in healthy.values())})
    return 0 if conclude(counts, by_kind) else 1


if __name__ == "__main__":
    sys.exit(main())
