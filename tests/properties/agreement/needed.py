"""needed.py CONCLAVE: all commands name the faults that a problem needs, and no other one.

`tune` judges many seeds, so these problems occur with every seed."""
import re
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

from clusters import Cluster
from inquiry import FILE, Inquiry
from rules import ONE_JOB, entries_in, needed_entries_agree

LEASE = {"algorithm": "lease", "duration": "4m", "cluster": {"nodes": 2}, "workload": {"interval": "250ms", "guard": "none"}}
HARMLESS = {"at": "23s", "for": "1s", "pause": "follower"}
BLOCK = {"at": "131s", "for": "40s", "block": {"from": "leader", "to": "s1"}}
# The faults, and the entries that are needed.
CASES: list[tuple[list[dict[str, Any]], set[int]]] = [
    ([HARMLESS, {"at": "37s", "clock_drift": "leader", "to": "-40%"}, BLOCK], {1, 2}),
    ([HARMLESS, {"at": "131s", "for": "40s", "pause": "leader"}], {1}),
]


def examine(program: str, faults: list[dict[str, Any]], needed: set[int]) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        q = Inquiry(program, Path(folder), Cluster(1, [], [], {}, {}, set(), {**LEASE, "faults": faults}))
        (q.folder / FILE).write_text(q.cluster.text(), encoding="utf-8")
        found = needed_entries_agree(q)
        q.expect("why names the needed entries", found == needed, f"it names {found}")
        tune = q.json("tune", *ONE_JOB)
        cause = tune.data["answer"].partition("Cause:")[2].partition("Fix:")[0]
        # It has no numbers for the entries, but each one has a time of its own.
        named = {i for i, fault in enumerate(faults) if re.search(rf"\b{fault['at'][:-1]} s", cause)}
        q.expect("tune names the same entries", named == needed, f"it says: {cause}", tune)
    return list(q.problems.values())


RAFT: dict[str, Any] = {"algorithm": "raft", "duration": "60s", "cluster": {"nodes": 3}}
DRIFT_AND_LOSS = {
    **RAFT, "raft": {"election_timeout": "200ms..400ms", "heartbeat_interval": "100ms"}, "network": {"latency": "1ms..5ms"},
    "faults": [{"at": "5s", "clock_drift": "follower", "to": "20%"}, {"at": "15s", "for": "25s", "loss": "12%"}],
    "expect": ["spurious_elections == 0"], "phases": "fixed"}  # with drawn phases, its storms are too rare for a finding
CRASH_AND_DELAY = {
    "system": "consul", "duration": "120s", "consul": {"raft_multiplier": 1}, "cluster": {"nodes": 3},
    "faults": [{"at": "20s", "for": "50s", "crash": "follower"}, {"at": "30s", "for": "25s", "latency": "400ms..700ms"}],
    "expect": ["downtime.max < 5s"]}
PAUSES = [{"every": "25s", "for": "1s", "pause": who} for who in ("leader", "n1", "n2")]
ONLY_PAUSES: dict[str, Any] = {**RAFT, "faults": PAUSES, "expect": ["leader_changes == 0"]}
PAUSES_AND_DUPLICATES = {**ONLY_PAUSES, "faults": [*PAUSES, {"at": "10s", "for": "1s", "duplicate": "5%"}]}
REELECTED = {
    "algorithm": "bully", "duration": "60s", "cluster": {"nodes": 4}, "bully": {"require_majority": True},
    "network": {"latency": "1ms..4ms"}, "workload": {"interval": "100ms"},
    "faults": [{"at": "15s", "for": "20s", "loss": "30%"}], "expect": ["split_brain == 0"]}


def answer_of_tune(q: Inquiry, label: str) -> str:
    """What follows the label."""
    return str(q.json("tune", *ONE_JOB).data["answer"]).partition(f"{label}:")[2]


def a_fault_of_a_rarer_problem_is_not_the_cause(q: Inquiry) -> None:
    of_goal, _, of_storm = answer_of_tune(q, "Cause").partition("Fix:")[0].partition("only for")
    q.expect("tune blames the goal on the loss alone", "lost" in of_goal and "drift" not in of_goal, of_goal)
    q.expect("tune names the drift with the storm", "storm" in of_storm and "drift" in of_storm, of_storm)


def a_failed_goal_names_each_needed_fault(q: Inquiry) -> None:
    why = q.ask("why", FILE, "--seed", "3", "--no-advice")
    run = q.ask("run", FILE, "--seeds", "3..3")
    of_why = entries_in(why.text.partition("\nCause")[2].partition("\n")[0])
    q.expect("run names what why names", of_why == entries_in(run.text) == {0, 1}, f"why names {of_why}", why, run)


def a_partial_repair_says_so(q: Inquiry) -> None:
    repair = answer_of_tune(q, "Repair").partition("Fix:")[0]
    q.expect("the repair is not offered as a cure", "alone does not" in repair, repair)


def a_harmless_fault_is_no_part_of_a_shared_cause(q: Inquiry) -> None:
    cause = answer_of_tune(q, "Cause").partition("Repair:")[0]
    q.expect("tune names only the pauses", "leader" in cause and "n1" in cause and "twice" not in cause, cause)


def a_leader_that_stepped_down_did_not_stay(q: Inquiry) -> None:
    run = q.ask("run", FILE, "--seeds", "305..305")
    is_told = "n4 stepped down" in run.text and "n4 had become leader" in run.text
    q.expect("the second leadership is told", is_told and "n4 stayed" not in run.text, "it is not", run)


GOALS: list[tuple[dict[str, Any], Callable[[Inquiry], None]]] = [
    (DRIFT_AND_LOSS, a_fault_of_a_rarer_problem_is_not_the_cause),
    (CRASH_AND_DELAY, a_failed_goal_names_each_needed_fault),
    (ONLY_PAUSES, a_partial_repair_says_so),
    (PAUSES_AND_DUPLICATES, a_harmless_fault_is_no_part_of_a_shared_cause),
    (REELECTED, a_leader_that_stepped_down_did_not_stay),
]


def examine_goal(program: str, scenario: dict[str, Any], check: Callable[[Inquiry], None]) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        q = Inquiry(program, Path(folder), Cluster(1, [], [], {}, {}, set(), scenario))
        (q.folder / FILE).write_text(q.cluster.text(), encoding="utf-8")
        check(q)
    return list(q.problems.values())


def main() -> int:
    program = str(Path(sys.argv[1]).resolve())
    problems = [problem for case in CASES for problem in examine(program, *case)]
    problems += [problem for case in GOALS for problem in examine_goal(program, *case)]
    for problem in problems:
        print(problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
