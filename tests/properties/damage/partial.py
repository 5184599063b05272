"""partial.py CONCLAVE COUNT FILE…: judges the timelines of incomplete logs of the incidents that draw.py has stored.

With an odd number, all logs cover the same window around a fault. With an even number, they are complete at first, and one
ends early. A cut depends only on its number. The script fails if more than a tenth of the cuts are refused, or if a
claim is false. It excuses a claim if a note states the violated assumption, or if the logs end before a member can miss its leader.
"""

import json
import random
import re
import sys
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from excerpts import ExcerptFacts, run, split_logs, with_ids, with_names
from facts import NEAR, Change
from incident import Incident, between

GRACE = 10  # seconds from a stop to the kill
ASSUMES_SERVICE = "served until it exited"
ASSUMES_COMPLETE = r"The logs? of [^.]*(?:{member}|…)[^.]* ends? (?:up to )?[\d.]+ \w+ before"


class PartialFacts(ExcerptFacts):
    def is_cause(self, cause: str, change: Change) -> bool:
        """A process that does not finish its shutdown is killed."""
        stops = [fault.begin for fault in self.incident.faults if fault.kind == "stop" and change.old.member in fault.members]
        was_killed = any(abs(at + GRACE - change.old.end) < NEAR for at in stops)
        return (cause == "crash" and was_killed) or super().is_cause(cause, change)


@dataclass
class Cut:
    logs: str
    end: float
    short: str | None  # the member whose log ends early
    early: float


def timed_lines(log: str) -> Iterator[tuple[float, str]]:
    at = 0.0
    for line in log.splitlines(keepends=True):
        if found := re.search(r"00:0(\d):(\d\d)[.,](\d+)", line):
            at = 60 * int(found[1]) + float(f"{found[2]}.{found[3]}")
        yield at, line


def cut(incident: Incident, chance: random.Random, is_window: bool) -> Cut:
    logs = split_logs(incident)
    fault = chance.choice(incident.faults).begin
    end = fault + chance.uniform(1, 4 * incident.detection + 8)
    begin = chance.uniform(5, fault) if is_window else 0
    short = None if is_window else chance.choice(sorted(logs))
    early = chance.uniform(max(5, fault - 10), end)
    text = "".join(f"==> {member}.log <==\n"
                   + "".join(line for at, line in timed_lines(log) if begin <= at <= (early if member == short else end))
                   for member, log in logs.items())
    return Cut(with_ids(text) if is_window else text, end, short, early)


def was_lost_before_exit(incident: Incident, until: float) -> bool:
    """The outage that lasts until then had begun while the leader's process still ran."""
    begin = incident.outage_before(until, NEAR)[0]
    return any(between(begin + NEAR, until) & between(role.end, role.end) for role in incident.roles if role.begin < begin)


def is_excused(objection: str, facts: PartialFacts, made: Cut) -> bool:
    notes, real = " ".join(facts.timeline["notes"]), facts.incident
    span = re.search(r"from [\d.]+ to ([\d.]+)", objection)
    until = float(span[1]) if span else facts.end
    if made.short is not None and until > made.early and re.search(ASSUMES_COMPLETE.format(member=made.short), notes):
        return True
    if ", more than" in objection:
        return ASSUMES_SERVICE in notes and was_lost_before_exit(real, until)
    is_about_leading = objection.endswith(("did not both lead", "did not lead all the time"))
    return is_about_leading and any(made.end - real.detection < role.end < until + NEAR for role in real.roles)


def main() -> int:
    conclave, count, paths = sys.argv[1], int(sys.argv[2]), sorted(map(Path, sys.argv[3:]))
    incidents = {path: Incident(path) for path in paths}
    tally: Counter[str] = Counter()
    for number in range(1, count + 1):
        chance = random.Random(number)
        path = chance.choice(paths)
        made = cut(incidents[path], chance, is_window=number % 2 == 1)
        told = run(conclave, "logs", "--json", text=made.logs)
        if told is None:
            tally["refused"] += 1
            continue
        facts = PartialFacts(incidents[path], json.loads(with_names(incidents[path], told)))
        objections = facts.falsehoods()
        false = [one for one in objections if not is_excused(one, facts, made)]
        tally["false" if false else "excused" if objections else "true"] += 1
        for one in false:
            print(f"cut {number} of {path.name}: FALSE: {one}")
    print(f"{count} cuts: " + ", ".join(f"{tally[key]} {key}" for key in sorted(tally)))
    return int(tally["false"] > 0 or 10 * tally["refused"] > count)


if __name__ == "__main__":
    sys.exit(main())
