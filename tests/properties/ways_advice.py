"""Draws tests, and checks that `tune`, `review`, `survive` and `shrink` give the status of `run` with the settings that they judge.

Their own trials can add a failure. They must then name a command with which `run` fails, too.
"""
import json
import re
import shlex
import tempfile
from collections import Counter
from pathlib import Path
from random import Random

from runs import Json, Program, command_line
from ways import Disagreement, Study, Trial, as_file, as_yaml, same

FILE = "test.yaml"
LONGER_TIMEOUT = "raft.election_timeout=600ms..900ms"

# The search has 240 runs. So some of these faults fail a goal too rarely for it, and some too rarely for the file.
FAULTS: list[list[Json]] = [
    [{"at": "1s..2s", "crash": "leader"}],
    [{"at": "1s..2s", "for": "250ms", "pause": "leader"}],
    [{"at": "1s..2s", "for": "exponential(18ms)", "pause": "leader"}],
    [{"at": "1s..2s", "for": "exponential(60ms)", "isolate": "leader"}],
    [{"at": "1s", "for": "1s", "crash": "n1"}, {"at": "1500ms..2030ms", "for": "100ms", "crash": "n1"}],  # it often misses
    [{"at": "1s..2s", "for": "250ms", "pause": "leader"}, {"at": "1s", "when": "any campaigns", "for": "10ms", "pause": "it"}],
]
EXPECTATIONS = ["false_failovers == 0", "elections <= 1", "elections <= 3", "downtime.total < 700ms", "failover_time.max < 5s",
                "split_brain == 0", "availability > 50%"]
OBJECTIVES = ["availability > 50%", "availability > 99.9%", "elections < 90000/h", "failover_time.p50 < 1s"]


def draw_test(rng: Random) -> Json:
    test: Json = {"algorithm": "raft", "cluster": {"nodes": 3}, "duration": "3s", "seed": rng.randint(1, 5000),
                  "faults": rng.choice(FAULTS), "expect": rng.sample(EXPECTATIONS, rng.randint(1, 2))}
    if rng.random() < 0.25:
        test["objectives"] = [rng.choice(OBJECTIVES)]
    if rng.random() < 0.8:
        test["runs"] = rng.choice([3, 30, 1500, 1500])
    return test


def status_of_run(t: Trial, file: str, *settings: str) -> int:
    return t.call("run", file, "--quiet", "--jobs=1", *(f"--set={setting}" for setting in settings)).returncode


def ask(t: Trial, command: str, *options: str) -> tuple[int, Json]:
    done = t.call(command, FILE, "--json", "--jobs=1", *options)
    return done.returncode, json.loads(done.stdout)


def repeat(t: Trial, command: str, *options: str) -> int:
    return t.call(*shlex.split(command)[1:], "--quiet", "--jobs=1", *options).returncode


def status_of_trials(t: Trial, test: Json, verdict: Json, failures: list[Json]) -> int:
    """That of `run` on the trials which the command blames."""
    if verdict["command"] is not None:
        return repeat(t, verdict["command"])
    goals = (f"--set=expect={as_yaml(test['expect'])}", "--set=objectives=[]")
    return int(any(repeat(t, failure["command"], *goals) for failure in failures if not failure["passed"]))


def never_keeps_a_failure(status: int, rulings: list[str], text: str) -> None:
    if status != 0:
        same("advice beside a failure", [], [r for r in rulings if r in ("keep", "nothing_to_change")] + re.findall(r"\bKeep\b.*", text))


# ---- The ways: each returns a word for the tally ----

def tune_agrees(t: Trial, test: Json) -> str:
    status, answer = ask(t, "tune")
    ran = status_of_run(t, FILE, *answer["set"])
    same("status of tune", ran or status_of_trials(t, test, answer, []), status)
    same("`found` of tune", status == 0, answer["found"])
    never_keeps_a_failure(status, [answer["ruling"]], answer["answer"])
    return f"tune {status}"


def review_agrees(t: Trial, test: Json, page: str) -> str:
    status, answer = ask(t, "review", "-o", page)
    [verdict], [variant] = answer["verdicts"], answer["variants"]
    same("status of review", status_of_run(t, FILE) or status_of_trials(t, test, variant, answer["failures"]), status)
    never_keeps_a_failure(status, [verdict["ruling"], verdict["verdict"]], variant["answer"] + (t.folder / page).read_text())
    return f"review {status}"


def survive_agrees(t: Trial, test: Json) -> str:
    """It replaces the faults, so each trial is a test of the expectations."""
    status, answer = ask(t, "survive")
    [variant] = answer["variants"]
    trials = status_of_trials(t, test, variant, answer["failures"])
    if "objectives" in test and not test["objectives"][0].startswith("failover_time"):  # which needs the crash of a trial
        trials |= status_of_run(t, FILE, "faults=[]", "expect=[]")
    same("status of survive", trials, status)
    never_keeps_a_failure(status, [], variant["answer"])
    return f"survive {status}"


def shrink_agrees(t: Trial, test: Json) -> str:
    """It writes a test only if that fails as it is, and passes with --twin."""
    faults = [*test["faults"], {"at": "950ms", "for": "400ms", "pause": "leader"}]  # so the first seed has the problem
    done = t.call("shrink", FILE, "--for=false_failovers > 0", "--as-test", f"--twin={LONGER_TIMEOUT}", "--set=expect=[]",
                  "--set=objectives=[]", f"--set=faults={as_yaml(faults)}", "--quiet", "-o", "shrunk.yaml")
    if done.returncode == 0:
        same("statuses of the test from shrink", (1, 0), (status_of_run(t, "shrunk.yaml"), status_of_run(t, "shrunk.yaml", LONGER_TIMEOUT)))
    return f"shrink {done.returncode}"


def outcomes_of(program: Program, seed: int) -> list[str]:
    rng = Random(seed)
    test = draw_test(rng)
    with tempfile.TemporaryDirectory() as folder:
        t = Trial(program, Study({FILE: as_file(test)}, [""], [], 0), Path(folder))
        (t.folder / FILE).write_text(as_file(test))
        try:
            return [tune_agrees(t, test), review_agrees(t, test, rng.choice(["review.html", "review.md"])), survive_agrees(t, test),
                    shrink_agrees(t, test)]
        except Disagreement as disagreement:
            print(f"seed {seed}: {disagreement}", as_file(test), *t.commands, sep="\n", flush=True)
            return ["disagree"]


def main() -> None:
    program, seeds = command_line(__doc__)
    tally = Counter(outcome for seed in seeds for outcome in outcomes_of(program, seed))
    print(", ".join(f"{outcome}: {count} tests" for outcome, count in sorted(tally.items())))
    raise SystemExit("disagree" in tally)


if __name__ == "__main__":
    main()
