"""Judges the answer of `review` for one plant. Only plain runs, and a second review, speak against it."""
from dataclasses import dataclass, field
from typing import Any

from oracle import GRAVE, HARMS, Harm, Oracle, Refused, Subject, Undecided, outcome
from plants import Plant
from program import FILE, Program
from written import Changes, Written

REVIEW_SECONDS_MAX = 60  # three times its budget


def alarms(review: Any) -> list[Any]:
    return [finding for finding in review["findings"] if not finding["normal"]]


def settings(review: Any, optional: tuple[bool, ...] = (False, True)) -> list[tuple[str, str]]:
    return [(key, value) for change in review["changes"] if change["optional"] in optional for key, value in change["settings"]]


def remains(review: Any) -> list[str]:
    return [harm for change in review["changes"] for harm in change["remains"]]


def told(review: Any) -> list[str]:
    answer = review.get("error") or f"{review['verdict']}: {review['headline']} {dict(settings(review))}"
    return [f"review: {answer}", f"  conclave review {FILE}"]


def shown(title: str, harms: list[Harm]) -> list[str]:
    return [f"{title}: {'; '.join(harm.evidence for harm in harms)}", f"  {harms[0].command}"]


@dataclass
class Case:
    """`rows` are those of the table in which the plant counts, and `lines` are the evidence."""
    program: Program
    plant: Plant
    rows: list[str] = field(default_factory=list)
    lines: list[str] = field(default_factory=list)
    of_mistakes: list[Harm] = field(default_factory=list)  # in runs without the trouble
    of_trouble: list[Harm] = field(default_factory=list)  # in the scenario as written

    def __post_init__(self) -> None:
        self.written = Written(self.program, self.plant.troubled_twin())

    def find_harms(self) -> str:
        """Says whether the plant is refused, undecided, harmless or harmful."""
        row = "harmless"
        if self.plant.mistakes:
            row, self.of_mistakes = outcome(self.program, self.plant)
        if row == "refused" or not self.plant.cluster.trouble:
            return row
        try:
            self.of_trouble = self.written.harms(Subject(self.plant.cluster))
        except Refused:
            return "refused"
        except Undecided:
            return "harmful" if self.of_mistakes else "undecided"
        return "harmful" if self.of_trouble else row

    def left_by_mistakes(self, changes: Changes) -> list[Harm]:
        """The cure of one mistake may leave a lesser harm. With two, that can be the harm of the other one."""
        if not self.of_mistakes:
            return []
        as_bad = HARMS if len(self.plant.mistakes) > 1 else HARMS[:HARMS.index(self.of_mistakes[-1].name) + 1]
        cured = Subject(self.plant.cluster.without_trouble(), changes)
        return next((left for left in Oracle(self.program, self.plant.twin).harms(cured) if left[0].name in as_bad), [])

    def result_of(self, review: Any, changes: Changes) -> tuple[str, list[str]]:
        """Whether the changes have cured the plant, or the review rightly says that nothing does."""
        left = self.left_by_mistakes(changes)
        if left:
            return "not cured", shown("with its changes", left)
        left = self.written.harms(Subject(self.plant.cluster, changes)) if self.of_trouble else []
        if not left:
            return "cured", []
        lines = shown("with its changes", left)
        if all(alarm["cured"] for alarm in alarms(review)) and left[0].name not in remains(review):
            return "not cured", [*lines, "the review does not say that this harm remains"]
        cure = self.written.cure()
        if cure is None:
            return "incurable", []
        return "not cured", [*lines, f"without mistakes, and with {dict(cure)}, the harm is gone"]

    def refutation(self, review: Any) -> str | None:
        needed = settings(review, (False,))
        if not needed or not all(change["tried"] for change in review["changes"]):
            return None
        cured = [alarm for alarm in alarms(review) if alarm["cured"]]
        if self.plant.size() == 1 and self.of_mistakes:
            claims = {alarm["harm"] for alarm in cured} - {alarm["harm"] for alarm in alarms(review) if not alarm["cured"]}
            left = self.left_by_mistakes(settings(review))
            if left and left[0].name in GRAVE and left[0].name in claims - set(remains(review)):
                return "\n  ".join(shown("with its changes", left))
        if not self.plant.cluster.trouble:
            return None
        of_scenario = [alarm["harm"] for alarm in cured if alarm["kind"] == "scenario"]
        try:
            return self.written.refutation(Subject(self.plant.cluster, needed), of_scenario, remains(review))
        except Undecided:
            return None

    def judge_advice(self, review: Any) -> None:
        changes = settings(review)
        second = self.program.review(self.plant.cluster.text(), REVIEW_SECONDS_MAX, changes) if changes else review
        if "error" in second:
            raise Refused(second["error"])
        again = [(key, value) for key, value in settings(second) if key in dict(changes)]
        if again:
            self.rows.append("advised again")
            self.lines.append(f"with its changes, a second review advises {dict(again)}")
        refutation = self.refutation(review)
        if refutation:
            self.rows.append("refuted")
            self.lines.append(refutation)
        row, lines = self.result_of(review, changes)
        # One trouble can hide another one, as a storm hides what a failure does.
        if row == "not cured" and self.plant.size() > 1 and changes and not again:
            row, lines = self.result_of(second, [*changes, *settings(second)])
            self.rows += ["in two steps"] if row != "not cured" else []
        self.rows.append(row)
        self.lines += lines

    def judge(self) -> None:
        review = self.program.review(self.plant.cluster.text(), REVIEW_SECONDS_MAX)
        self.lines = [*shown("plain runs", self.of_mistakes or self.of_trouble), *told(review)]
        if "error" in review:
            self.rows.append("no answer")
            return
        if review["verdict"] == "nothing_to_change" or (review["verdict"] == "change" and not alarms(review)):
            self.rows += ["reassured", "not cured"]
            return
        try:
            self.judge_advice(review)
        except Refused as refusal:
            self.rows += ["refuted", "not cured"]
            self.lines.append(f"its changes are refused: {refusal}")
        except Undecided as command:
            self.rows.append("not cured")
            self.lines += ["with its changes, a run reaches the limit of events", f"  {command}"]
