"""Plants mistakes in healthy clusters, and checks that `review` finds and cures those that do harm."""
import argparse
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from oracle import HARMS, Harm, Oracle, Refused, Subject, Undecided, outcome
from plants import Cluster, Plant, draw, plain
from program import FILE, Program, as_options
from systems import UNSAFE_VENDORS, VENDORS, System, read_systems

CURED_PERCENT_MIN = 95
ATTEMPTS_MAX = 50
SEEDS_PER_VENDOR = 4
REVIEW_SECONDS_MAX = 60  # three times its budget
OLD_REVIEW_SECONDS_MAX = 25  # 0.4.0 has no budget
ROWS = ("drawn", "refused", "undecided", "harmless", "harmful", "reassured", "no answer", "cured", "healthy", "false alarms")


@dataclass
class Result:
    seed: int
    summary: str = ""
    counts: Counter[str] = field(default_factory=Counter)
    problems: list[str] = field(default_factory=list)
    healthy: dict[str, str | None] = field(default_factory=dict)  # each scenario, and the report of its false alarm

    def report(self, title: str, cluster: Cluster, lines: list[str]) -> str:
        return "\n".join([f"seed {self.seed}: {title}. To repeat: ./bootstrap planted {self.seed}..{self.seed}",
                          f"cat >{FILE} <<'END'\n{cluster.text()}END", *(f"  {line}" for line in lines), ""])


def alarms(review: Any) -> list[str]:
    return [str(finding["finding"]) for finding in review["findings"] if not finding["normal"]]


def told(review: Any) -> list[str]:
    answer = review.get("error") or f"{review['verdict']}: {review['headline']}"
    return [f"review: {answer}", f"  conclave review {FILE}"]


def shown(title: str, harms: list[Harm]) -> list[str]:
    return [f"{title}: {'; '.join(harm.evidence for harm in harms)}", f"  {harms[0].command}"]


def objections(oracle: Oracle, cured: Subject, harms: list[Harm]) -> list[str]:
    """Why the changes are no cure. The list is empty if they are one."""
    if not cured.changes:
        return ["it offers no change"]
    as_bad = HARMS[:HARMS.index(harms[-1].name) + 1]
    try:
        for left in oracle.harms(cured):
            if left[0].name in as_bad:
                return shown("with its changes", left)
    except Refused as refusal:
        return [f"its changes {dict(cured.changes)} are refused: {refusal}"]
    except Undecided as command:
        return ["with its changes, a run reaches the limit of events", f"  {command}"]
    return []


class Examiner:
    def __init__(self, program: Program) -> None:
        self.program = program
        self.systems: dict[str, System] = read_systems(program)
        first = program.review(plain(self.systems["etcd"]).text(), REVIEW_SECONDS_MAX)
        if "error" in first:
            raise SystemExit(f"review does not answer for the defaults of etcd: {first['error']}")
        self.has_findings = first["findings"] is not None

    def review(self, cluster: Cluster) -> Any:
        return self.program.review(cluster.text(), REVIEW_SECONDS_MAX if self.has_findings else OLD_REVIEW_SECONDS_MAX)

    def examine(self, seed: int) -> Result:
        result = Result(seed)
        twin = self.plant(result)
        if self.has_findings:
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
        review = self.review(shipped)
        if "error" in review or not alarms(review):
            result.counts.update(["reassured"])
            result.problems.append(result.report(f"reassured: {title}", shipped, told(review)))

    def plant(self, result: Result) -> Cluster:
        """Draws until Conclave accepts a mistake, and judges that one. Returns the twin."""
        for attempt in range(ATTEMPTS_MAX):
            plant = draw(result.seed, attempt, list(self.systems.values()))
            row, harms = outcome(self.program, plant)
            result.counts.update(["drawn", row])
            if row == "refused":
                continue
            result.summary = f"{plant.twin.system.name}, {plant.mistake}: {row}"
            if harms:
                rows = self.judge(result, plant, harms)
                result.counts.update(rows)
                result.summary += f" ({harms[0].evidence}), {', '.join(rows)}"
            return plant.twin
        raise RuntimeError(f"seed {result.seed}: Conclave refuses {ATTEMPTS_MAX} mistakes in a row")

    def judge(self, result: Result, plant: Plant, harms: list[Harm]) -> list[str]:
        """Returns the rows of the table in which the harmful mistake counts."""
        review = self.review(plant.cluster)
        lines = [*shown("plain runs", harms), *told(review)]
        if "error" in review:
            rows = ["no answer"]
        else:
            changes = [(key, value) for key, value in review["settings"]]
            against = objections(Oracle(self.program, plant.twin), Subject(plant.cluster, changes), harms)
            lines += against
            rows = ["reassured"] if self.reassures(review, plant.twin) else []
            rows.append("not cured" if against else "cured")
        if rows != ["cured"]:
            title = f"{', '.join(rows)}: {plant.twin.system.name}, {plant.mistake}"
            result.problems.append(result.report(title, plant.cluster, lines))
        return rows

    def reassures(self, review: Any, twin: Cluster) -> bool:
        if review["verdict"] != "change":
            return bool(review["verdict"] == "nothing_to_change")
        if self.has_findings:
            return not alarms(review)
        return sorted(review["settings"]) == sorted(self.review(twin).get("settings", []))

    def check_healthy(self, result: Result, cluster: Cluster, title: str) -> None:
        review = self.review(cluster)
        raised = ["no answer"] if "error" in review else [f"not normal: {alarm}" for alarm in alarms(review)]
        report = result.report(f"false alarm: {title}", cluster, [*told(review), *raised])
        result.healthy[cluster.text()] = report if raised else None


def conclude(counts: Counter[str], has_findings: bool) -> bool:
    """Prints the table. Returns whether the goal is met."""
    for row in ROWS:
        known = has_findings or row not in ("healthy", "false alarms")
        print(f"{row:13}{counts[row] if known else '-':>5}")
    goals = {"review reassures": counts["reassured"] > 0,
             f"fewer than {CURED_PERCENT_MIN} of 100 are cured": 100 * counts["cured"] < CURED_PERCENT_MIN * counts["harmful"],
             "review raises a false alarm": counts["false alarms"] > 0,
             "review lists no findings, so false alarms are unknown": not has_findings}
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
    asked = parser.parse_args()
    if not asked.program.is_file() or asked.jobs < 1:
        parser.error("the program must be a file, and --jobs must be at least 1")
    counts: Counter[str] = Counter()
    healthy: dict[str, str | None] = {}
    with tempfile.TemporaryDirectory() as work, ThreadPoolExecutor(asked.jobs) as pool:
        folder = asked.keep or Path(work)
        folder.mkdir(parents=True, exist_ok=True)
        examiner = Examiner(Program(asked.program, folder))
        for result in pool.map(examiner.examine, asked.seeds):
            counts.update(result.counts)
            new_alarms = [report for text, report in result.healthy.items() if report and text not in healthy]
            healthy.update(result.healthy)
            if asked.all:
                print(f"{result.seed:5} {result.summary}", flush=True)
            for problem in [*result.problems, *new_alarms]:
                print(problem, flush=True)
    counts.update({"healthy": len(healthy), "false alarms": sum(report is not None for report in healthy.values())})
    return 0 if conclude(counts, examiner.has_findings) else 1


if __name__ == "__main__":
    sys.exit(main())
