"""The rules that the answers about one cluster must keep. Each function checks some of them."""
import html
import math
import re
import shlex
from collections.abc import Iterator
from typing import Any

from figures import FIGURE, is_rounded_from, trials_have_words_of_their_own, words_of_many_runs_agree, words_of_one_run_agree
from inquiry import FILE, Answer, Inquiry

HARMS = ["broken_promise", "stays_down", "two_writers", "lost_writes", "outage", "leader_changes"]
WHY_HAS_CRASH = "why and tune have the same crash"
ONE_JOB = ("--jobs", "1")


def close(a: Any, b: Any) -> bool:
    """Equality of JSON values, except for the last digits of numbers."""
    if isinstance(a, dict) and isinstance(b, dict):
        return a.keys() == b.keys() and all(close(a[key], b[key]) for key in a)
    if isinstance(a, (int, float)) and isinstance(b, (int, float)):
        return math.isclose(a, b, rel_tol=1e-6, abs_tol=1e-9)
    return bool(a == b)


def texts(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, (dict, list)):
        for part in value.values() if isinstance(value, dict) else value:
            yield from texts(part)


def words(text: str) -> str:
    return " ".join(text.split())


def sweep_of(q: Inquiry) -> Answer:
    return q.json("sweep", "--seeds", f"{q.cluster.seed}..{q.cluster.seed}", "--db", "sweep.db", *ONE_JOB)


def explanations(q: Inquiry) -> list[Answer]:
    """What `why` chooses by itself, two elections, and the last outage."""
    run = q.json("run").data
    numbers = [election["number"] for election in run["elections"]][1:]
    options = [("--election", str(number)) for number in sorted({*numbers[:1], *numbers[-1:]})]
    options += [("--outage", str(outage["number"])) for outage in run["outages"][1:][-1:]]
    return [q.json("why"), *(q.json("why", *option) for option in options)]


# ---- One run ----

def harms_agree(q: Inquiry) -> None:
    run = q.json("run")
    names = list(run.harms())
    q.checked.update(f"a run has the harm {name}" for name in names)
    for other in (run, q.json("why"), sweep_of(q)):
        q.expect("the worst problem comes first", list(other.harms()) == sorted(other.harms(), key=HARMS.index),
                 f"the order is {list(other.harms())}", other)
        q.expect("run, why and sweep see the same harms", close(run.harms(), other.harms()),
                 f"{run.harms()} is not {other.harms()}", run, other)
    changes = run.harms().get("leader_changes", {"count": 0})["count"]
    stayed = sum(e["outcome"] == "won" and e["trigger"] != "startup" and e["winner"] == e["previous_leader"]
                 for e in run.data["elections"])
    q.expect("the leader changes are `leader_changes` and the re-elections of a leader",
             changes == run.data["metrics"]["leader_changes"] + stayed,
             f"there are {changes}", run)


def databases_agree(q: Inquiry) -> None:
    sweep, run = sweep_of(q), q.json("run", "--db", "run.db")
    for writer, database in ((sweep, "sweep.db"), (run, "run.db")):
        compare = q.ask("compare", database)
        q.expect("compare gives the verdict of sweep", words(sweep.data["verdict"]) in words(compare.text),
                 f"it lacks: {sweep.data['verdict']}", sweep, writer, compare)


def grave_harms_are_told_alike(q: Inquiry) -> None:
    """`run`, `sweep` and the report have one summary, which marks each grave harm."""
    topics = {"stays_down": "downtime", "two_writers": "split_brain", "lost_writes": "lost_writes"}
    run = q.json("run")
    grave = {topics[harm] for harm in run.harms() if harm in topics}
    if not grave:
        return
    sweep, report = sweep_of(q), q.ask("report", "sweep.db", "-o", "-")
    rows = run.data["summary"]
    q.expect("the summary marks each grave harm", grave <= {row["topic"] for row in rows if row["problem_runs"]},
             f"it should mark {sorted(grave)}", run)
    q.expect("run and sweep have the same summary", rows == sweep.data["variants"][0]["summary"], "the rows differ", run, sweep)
    missing = [line for row in rows for line in row["text"].splitlines() if line not in html.unescape(report.text)]
    q.expect("the report has the summary of run", not missing, f"it lacks: {missing}", run, sweep, report)


def end_of_election(run: Any, number: int) -> int:
    decided = run["elections"][number - 1]["decided_ns"]
    later = [election["started_ns"] for election in run["elections"][number:]]
    return int(decided if decided is not None else min(later, default=run["duration_ns"]))


def causes_come_first(q: Inquiry) -> None:
    run = q.json("run").data

    def expect_before(what: str, cause: int, effect: int, why: Answer) -> None:
        q.expect("no cause comes after its effect", cause <= effect,
                 f"{what} is at {cause / 1e9} s, and the effect at {effect / 1e9} s", why)

    def expect_fault_before(number: int | None, effect: int, why: Answer) -> None:
        if number is not None:
            expect_before(f"fault {number}", run["faults"][number - 1]["begin_ns"], effect, why)

    for why in explanations(q):
        told = why.data
        if told.get("election") is not None:
            effect = end_of_election(run, told["election"])
            expect_fault_before(told["fault"], run["elections"][told["election"] - 1]["started_ns"], why)
            for step in told["backwards"]:
                expect_before(f"\"{step['text']}\"", step["at_ns"], effect, why)
                effect = step["at_ns"]
        if told.get("outage") is not None:
            # An outage of writes counts from the last success, which can be before the fault.
            outage = told["outage"]
            expect_fault_before(outage["fault"], outage["begin_ns" if outage["kind"] == "leader" else "end_ns"], why)
        for story in told.values():
            steps = story.get("steps", []) if isinstance(story, dict) else []
            for step, following in zip(steps, steps[1:]):
                expect_before(f"\"{step['text']}\"", step["at_ns"], following["at_ns"], why)


# ---- Needed faults ----

SAFETY_METRICS = {"two_writers": "split_brain", "lost_writes": "lost_writes"}
ENTRY = re.compile(r"`faults\.(\d+)`")
SAME_ENTRIES = "why, shrink and a failed goal of run name the same entries"


def entries_in(text: str) -> set[int]:
    return {int(number) for number in ENTRY.findall(text)}


def needed_entries_agree(q: Inquiry) -> set[int]:
    """Returns the entries. Of several incidents, `why` explains only the worst, and `shrink` all."""
    story = q.json("why").data.get("story")
    if not story or story["experiment"] != "confirmed" or q.json("run").harms()[story["harm"]]["count"] > 1:
        return set()
    metric = SAFETY_METRICS[story["harm"]]
    why = q.ask("why", FILE, "--no-advice")
    shrink = q.ask("shrink", FILE, "--for", f"{metric} > 0")
    run = q.ask("run", FILE, "--seeds", f"{q.cluster.seed}..{q.cluster.seed + 1}", "--set", f"expect=[{metric} == 0]")
    needed = entries_in(why.text.partition("\nCause")[2].partition("\n")[0])
    of_shrink = entries_in((shrink.text + shrink.errors).partition("Cause in the original run")[2].partition("\n")[0])
    # Unless `run` adds a cause, it is that of the election.
    of_run = entries_in(run.text.rpartition(" Cause: ")[2])
    q.expect(SAME_ENTRIES, needed == of_shrink == of_run, f"they name {needed}, {of_shrink} and {of_run}", why, shrink, run)
    return needed


# ---- Counts ----

QUORUM_LOSS = re.compile(r"(\d+) of (\d+) ([a-z ]+?) (?:(?:was|were) up and connected|available(?! with the data))")
NEEDED = re.compile(r"quorum of (\d+) not reached|a leader needs (\d+)")


def group_named(q: Inquiry, noun: str) -> list[str]:
    return q.cluster.services if "sentinel" in noun or "store" in noun else q.cluster.members


def check_counts(q: Inquiry, answer: Answer) -> None:
    rule = "each count in a reason is true"
    for text in set(texts(answer.data)):
        for part, whole in re.findall(r"\b(\d+) of (\d+)\b", text):
            q.expect(rule, int(part) <= int(whole), f"it says: {text}", answer)
        q.expect(rule, "(0 faults" not in text, f"it says: {text}", answer)
        # Members without the data can vote, so a count "with the data" says nothing about the majority.
        for part, whole, noun in QUORUM_LOSS.findall(text):
            stated = NEEDED.search(text)
            needed = int(stated[1] or stated[2]) if stated else int(whole) // 2 + 1
            size = len(group_named(q, noun))
            real = int(whole) <= size if noun == "voters" else int(whole) == size  # voters can leave
            q.expect("a quorum loss is one", int(part) < needed and real, f"it says: {text}", answer)


def counts_of_why_are_true(q: Inquiry) -> None:
    for why in explanations(q):
        check_counts(q, why)


def counts_of_survive_are_true(q: Inquiry) -> None:
    survive = q.json("survive", *ONE_JOB)
    check_counts(q, survive)
    for row in survive.data["failures"]:
        loss = QUORUM_LOSS.search(row["reason"])
        if loss and row["failure"] in ("crash", "kill"):
            left = set(group_named(q, loss[3])) - set(q.cluster.nodes_of(row["target"]))
            q.expect("a reason counts those that are left", int(loss[1]) == len(left),
                     f"{title(row)} leaves {sorted(left)}, and it says: {row['reason']}", survive)


# ---- survive and tune ----

def title(row: Any) -> str:
    return f"`{row['failure']} {row['target']}`"


def check_figure(q: Inquiry, row: Any, survive: Answer, run: Answer, before: Answer) -> None:
    def longest(answer: Answer) -> float:
        return answer.harms().get("outage", {}).get("longest") or 0

    # A longer outage of the preparation hides the one of the failure. Then only bounds are known.
    own = [(outage["end_ns"] - outage["begin_ns"]) / 1e9 for outage in run.data["outages"]
           if outage["begin_ns"] >= before.data["duration_ns"]]
    hidden = close(longest(run), longest(before)) and max(own, default=0) - 1e-6 <= row["outage_max"] <= longest(run)
    q.expect("a printed command shows its outage", hidden or close(longest(run), row["outage_max"]),
             f"{title(row)} has {row['outage_max']} s, and its run {longest(run)} s", survive, run)


def without_failure(word: str, failure_ns: int) -> str:
    """Changes a word of a printed command, so that the run ends just before its last faults."""
    if word.startswith("duration="):
        return f"duration={failure_ns}ns"
    if not word.startswith("faults="):
        return word
    last = re.findall(r"\{at: [^,]+,", word)[-1]
    return word[:word.index(last)].removesuffix(", ") + "]"


def check_row(q: Inquiry, row: Any, survive: Answer) -> None:
    """A command first moves the leader or begins the maintenance. The harms of that do not count."""
    command = [*shlex.split(row["command"])[1:], "--json"]
    run = q.ask(*command)
    known = q.json("run").errors
    # If nobody notices a dead service, the warning says what the row says.
    new = [line for line in run.errors.splitlines()
           if "warning:" in line and line not in known and "`unhealthy` causes no failover" not in line]
    q.expect("a printed command adds no warning", not new, f"it prints {new}", survive, run)
    failure_ns = max(fault["begin_ns"] for fault in run.data["faults"])
    before = q.ask(*(without_failure(word, failure_ns) for word in command))
    harms = [name for name, harm in run.harms().items() if not close(harm, before.harms().get(name))]
    found = f"{title(row)} is {row['outcome']}, and its run has {harms}"
    shown = {"down": "stays_down" in harms, "two_leaders": "two_writers" in harms}
    q.expect("a printed command shows its outcome", shown.get(row["outcome"], not any(shown.values())), found,
             survive, run)
    if row["outcome"] in shown:
        return
    q.expect("a printed command shows its lost writes", row["lost_writes"] == ("lost_writes" in harms),
             f"{found}; `lost_writes` is {row['lost_writes']}", survive, run)
    check_figure(q, row, survive, run, before)


def printed_commands_show_their_rows(q: Inquiry) -> None:
    survive = q.json("survive", *ONE_JOB)
    for row in survive.data["failures"]:
        check_row(q, row, survive)


def alike_parts_get_alike_verdicts(q: Inquiry) -> None:
    survive = q.json("survive", *ONE_JOB)
    first: dict[tuple[str, ...], Any] = {}
    for row in survive.data["failures"]:
        if row["failure"] not in ("kill", "crash", "cut"):
            continue
        other = first.setdefault((row["failure"], row["scope"], q.cluster.shape(row["target"])), row)
        if other is not row:
            q.expect("alike parts get alike verdicts", other["outcome"] == row["outcome"],
                     f"{title(other)} is {other['outcome']}, and {title(row)} is {row['outcome']}", survive)


def survive_and_tune_agree(q: Inquiry) -> None:
    survive, tune = q.json("survive", *ONE_JOB), q.json("tune", *ONE_JOB)
    crash = survive.data["crash"]
    q.expect("survive and tune have the same crash", close(crash, tune.data["crash"]),
             f"{crash} is not {tune.data['crash']}", survive, tune)
    if crash is None:
        calm = tune.data["ruling"] == "keep" or "stays_down" not in tune.harms()
        q.expect("tune is not calm if a crash leaves the cluster down", not calm,
                 f"it says: {tune.data['answer']}", survive, tune)
    else:
        q.expect("the bound is not below the usual outage", crash["p50"] <= crash["p99"], f"it is {crash}", survive)


def review_and_tune_agree(q: Inquiry) -> None:
    review, tune = q.json("review", *ONE_JOB), q.json("tune", *ONE_JOB)
    q.expect("review and tune have the same crash", close(review.data["crash"], tune.data["crash"]),
             f"{review.data['crash']} is not {tune.data['crash']}", review, tune)


def why_and_tune_agree(q: Inquiry) -> None:
    """`why` has the medians only in its table."""
    why, tune = q.ask("why", FILE), q.json("tune", *ONE_JOB)
    table = why.text.partition("(median)")[2].partition("\n")[0]
    if not table:
        return
    has_same_fix = q.json("why").data["changes"][0]["set"] == tune.data["set"]
    times = [figure for figure in re.finditer(FIGURE, table) if figure["unit"]]
    for row in tune.data["candidates"]:
        median = row["crash_outage_p50"]
        if median is not None and (row["now"] or (row["recommended"] and has_same_fix)):
            q.expect(WHY_HAS_CRASH, any(is_rounded_from(time, median) for time in times),
                     f"{median} s is none of {[time[0] for time in times]}", why, tune)


QUICK = (harms_agree, databases_agree, grave_harms_are_told_alike, causes_come_first, counts_of_why_are_true,
         words_of_one_run_agree, words_of_many_runs_agree)
SLOW = (counts_of_survive_are_true, printed_commands_show_their_rows, alike_parts_get_alike_verdicts,
        survive_and_tune_agree, why_and_tune_agree, trials_have_words_of_their_own, needed_entries_agree)
