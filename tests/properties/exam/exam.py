"""Asks `tune` and `review` about the jobs of exam.json, and judges their answers by runs with other seeds."""
import argparse
import json
import re
import resource
import statistics
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

FOLDER = Path(__file__).parent
COMMANDS = ("tune", "review")
MISSES_MAX = 2  # of the 30 jobs, for each command
ANSWER_SECONDS_MAX = 900
CHECK_EVENTS_MAX = 3_000_000
# An answer may change the cluster, but not the world in which it runs, nor the goals.
WORLD = re.compile(r"(faults|hiccups|chaos|steps|network|disk|clock|duration|settle|heal|seed|expect|objectives"
                   r"|draw|variants|campaigns|algorithm|workload(?!\.(guard|acknowledged_by)=))\b"
                   r"|cluster\b.*\b(network|disk|clock)\b")
VERDICTS = {"choose": "change", "trade": "change", "change": "change", "keep": "keep", "nothing_to_change": "keep",
            "no_cure": "no_fix", "cannot_tell": "cannot_tell"}

Json = dict[str, Any]


class Wrong(Exception):
    """Says why an answer is not right."""


@dataclass
class Answer:
    verdict: str
    settings: list[str] = field(default_factory=list)  # KEY=VALUE


def settings_of(changes: list[Json]) -> list[str]:
    return [f"{setting['key']}={setting['value']}" for change in changes for setting in change["settings"]]


def answer_of_tune(output: Json) -> Answer:
    verdict = VERDICTS[output["ruling"]]
    if verdict != "change":
        return Answer(verdict)
    untested = [objective["text"] for objective in output["objectives"] if objective["verdict"] == "not_tested"]
    if any(not goal["met"] and goal["goal"] not in untested for goal in output["goals"]):
        return Answer("no_fix")  # it admits that its change misses a goal
    return Answer(verdict, output["set"] or settings_of(output["cures"][:1]))


def answer_of_review(output: Json) -> Answer:
    """An option counts only if it is all that the review offers."""
    verdict = VERDICTS[output["verdicts"][0]["verdict"]]
    if verdict != "change":
        return Answer(verdict)
    needed = [change for change in output["changes"] if not change["optional"]]
    return Answer(verdict, settings_of(needed or output["changes"][:1]))


def processor_seconds() -> float:
    """Of all programs that have ended."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


class Examiner:
    def __init__(self, conclave: str, threads: int) -> None:
        self.conclave = conclave
        self.threads = threads
        self.exam: Json = json.loads((FOLDER / "exam.json").read_text(encoding="utf-8"))
        self.verified: set[tuple[str, ...]] = set()  # the commands mostly agree, so their checks run once

    def run(self, command: str, job: str, *options: str) -> Json:
        words = [self.conclave, command, str(FOLDER / "jobs" / f"{job}.yaml"), "--json", "--jobs", str(self.threads), *options]
        try:
            done = subprocess.run(words, capture_output=True, text=True, timeout=ANSWER_SECONDS_MAX, check=False)
        except subprocess.TimeoutExpired as error:
            raise Wrong(f"`{command}` did not end within {ANSWER_SECONDS_MAX} s") from error
        if done.returncode not in (0, 1):
            raise Wrong(f"`{command}` ended with status {done.returncode}: {' '.join(done.stderr.split())}")
        return json.loads(done.stdout)

    def ask(self, command: str, job: str) -> Answer:
        output = self.run(command, job)
        return answer_of_tune(output) if command == "tune" else answer_of_review(output)

    def failing_share(self, job: str, settings: list[str], check: Json) -> float:
        """A run in which the condition is undecided fails, too."""
        overrides = [*settings, *check["set"], "objectives=[]", f"expect={json.dumps([check['condition']])}"]
        with tempfile.TemporaryDirectory() as folder:
            result = self.run("sweep", job, "--seeds", self.exam["seeds"], "--max-events", str(CHECK_EVENTS_MAX),
                              "--db", f"{folder}/runs.db", *(f"--set={override}" for override in overrides))
        return (result["runs"] - result["expectations"][0]["passed_runs"]) / result["runs"]

    def verify(self, job: str, settings: list[str]) -> None:
        if (job, *settings) in self.verified:
            return
        for setting in settings:
            if WORLD.match(setting):
                raise Wrong(f"{setting} changes the question, not the cluster")
        for check in self.exam["jobs"][job]["checks"]:
            share = self.failing_share(job, settings, check)
            if share > check["max_failing"]:
                raise Wrong(f"{check['name']}: `{check['condition']}` fails in {share:.0%} of the runs; "
                            f"{check['max_failing']:.0%} may")
        self.verified.add((job, *settings))

    def judge(self, job: str, answer: Answer) -> None:
        accepted = self.exam["jobs"][job]["verdicts"]
        verdict = "keep" if answer.verdict == "change" and not answer.settings else answer.verdict
        if verdict not in accepted:
            raise Wrong(f"the verdict should be {' or '.join(accepted)}")
        if verdict in ("keep", "change"):
            self.verify(job, answer.settings)

    def examine(self, command: str, jobs: list[str]) -> int:
        """Prints a line for each job, and returns the number of right answers."""
        right = 0
        seconds = []
        for job in jobs:
            answer, began = Answer("no answer"), processor_seconds()
            try:
                try:
                    answer = self.ask(command, job)
                finally:
                    seconds.append(processor_seconds() - began)
                self.judge(job, answer)
                mark, reason = "right", ""
                right += 1
            except Wrong as error:
                mark, reason = "WRONG", f"\n    {error}\n    The job: {self.exam['jobs'][job]['truth']}"
            print(f"{command} {job} {mark} {seconds[-1]:5.1f} s  {' '.join([answer.verdict, *answer.settings])}{reason}", flush=True)
        print(f"{command}: {right} of {len(jobs)} right. Processor seconds: median {statistics.median(seconds):.1f}, "
              f"longest {max(seconds):.1f}, total {sum(seconds):.0f}", flush=True)
        return right


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("conclave", help="the program")
    parser.add_argument("names", nargs="*", metavar="JOB", help="such as j07. Then each of these must be right. Default: all")
    parser.add_argument("--command", choices=COMMANDS, help="ask only this one")
    parser.add_argument("--jobs", type=int, default=1, help="the threads of the program")
    arguments = parser.parse_intermixed_args()
    examiner = Examiner(arguments.conclave, arguments.jobs)
    for name in arguments.names:
        if name not in examiner.exam["jobs"]:
            parser.error(f"unknown job {name}; see {FOLDER / 'jobs'}")
    jobs = arguments.names or list(examiner.exam["jobs"])
    needed = len(jobs) if arguments.names else len(jobs) - MISSES_MAX
    commands = [arguments.command] if arguments.command else COMMANDS
    failed = [command for command in commands if examiner.examine(command, jobs) < needed]
    for command in failed:
        print(f"FAIL: `{command}` needs {needed} right answers")
    return int(bool(failed))


if __name__ == "__main__":
    sys.exit(main())
