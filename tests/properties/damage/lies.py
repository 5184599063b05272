"""lies.py CONCLAVE FILE…: plants lies in true timelines. The judge of drawn.py must find each one."""

import copy
import re
import sys
from collections import Counter
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

from drawn import judge, tell
from facts import Facts
from incident import Incident

Entry = dict[str, Any]


def later(time: str, seconds: float) -> str:
    return (datetime.fromisoformat(time.replace("Z", "+00:00")) + timedelta(seconds=seconds)).isoformat()


def next_member(name: str) -> str:
    return f"{name[0]}{int(name[1]) % 3 + 1}"


def lasts(entry: Entry, state: str) -> bool:
    return entry["state"] == state and later(entry["from"], 5) < later(entry["to"], 0)


# The lie, the list of the timeline that gets it, the entries that it fits, and their change.
DATA: list[tuple[str, str, Callable[[Entry], bool], Callable[[Entry], Entry]]] = [
    ("a dead member runs", "member_states", lambda one: lasts(one, "down") and one["rule"] != "logged_exit",  # it can still shut down
     lambda _: {"state": "up"}),
    ("a member that runs is down", "member_states", lambda one: lasts(one, "up"), lambda _: {"state": "down"}),
    ("a member is down for a second too long", "member_states", lambda one: lasts(one, "down") and one["rule"] == "later_start",
     lambda one: {"to": later(one["to"], 1)}),
    ("a member is unreachable before any fault", "member_states", lambda one: one["state"] == "unreachable",
     lambda _: {"from": "2000-01-01T00:00:13Z"}),
    ("a member never joined", "member_states", lambda one: lasts(one, "up") and one["from"] < "2000-01-01T00:00:05",
     lambda _: {"state": "never_joined"}),
    ("another member wins", "leaders", lambda one: one["exact"], lambda one: {"member": next_member(one["member"])}),
    ("a leader wins a second later", "leaders", lambda one: one["exact"], lambda one: {"at": later(one["at"], 1)}),
    ("a crash is a stop", "leaders", lambda one: one["cause"] == "crash", lambda _: {"cause": "stop"}),
    ("a stop is a crash", "leaders", lambda one: one["cause"] == "stop", lambda _: {"cause": "crash"}),
    ("the true fault is not possible", "leaders", lambda one: bool(one["possible_faults"]), lambda _: {"possible_faults": ["store"]}),
    ("an outage is shorter", "periods", lambda one: (one.get("outage_min") or 0) > 5,
     lambda one: {"outage_min": 0, "outage_max": one["outage_min"] / 2}),
    ("an outage is longer", "periods", lambda one: one.get("outage_max") is not None, lambda one: {"outage_min": one["outage_max"] + 1}),
    ("another member leads", "periods", lambda one: lasts(one, "leader") and one["from"] < "2000-01-01T00:00:05",
     lambda one: {"members": [next_member(one["members"][0])]}),
    ("two leaders begin earlier", "periods", lambda one: one["state"] == "two_leaders", lambda _: {"from": "2000-01-01T00:00:14Z"}),
]
# A pattern in the first paragraph, and what takes its place.
WORDS: list[tuple[str, str | Callable[[re.Match[str]], str]]] = [
    (r"(?<=was down from )00:00:\d\d", "00:00:13"),
    (r"(?<=was down from 00:00:\d\d to )00:00:[2-4]\d", "00:00:59"),
    (r"(unreachable for [^.]*? from )00:00:\d\d", r"\g<1>00:00:13"),
    (r"1 of 3", "1 of 5"),
    (r"1 of 3 members was available", "0 of 3 members were available"),
    (r"\d+(?= (?:leader|master) change)", lambda said: str(int(said[0]) + 2)),
    (r"(?<!least )[2-9] (leader|master) changes", r"1 \1 change"),
    (r"(?<=only one leader, )n\d", lambda said: next_member(said[0])),
    (r"was shut down", "crashed or was killed"),
    (r"crashed or was killed", "was shut down"),
    (r"(?<=the process of )n\d", "n9"),
    (r"(?<=without a leader \()[^)]*", "55 s to 59 s"),
    (r"(?<=without a leader \()[\d.]+ s to [^)]*", "10 ms to 20 ms"),
    (r"(?<=ran at once for )(at least )?[\d.]+ s", "50 s"),
    (r"(?<=shortly before )00:00:\d\d", "00:00:13"),
    (r"^", "At 00:00:13, n1 began an election (stdin:1), and no leader change explains that. "),
    (r"^", "The logs do not show whether there was a leader from 00:00:13 on. "),
    (r"^", "From 00:00:13.000 on, 2 elections failed. "),
    (r"^", "Split brain: two leaders ran at once for 3 s, from 00:00:13.000. "),
]


def lies(timeline: Entry) -> Iterator[tuple[str, Entry]]:
    for lie, key, fits, change in DATA:
        for k in [k for k, entry in enumerate(timeline[key]) if fits(entry)][-1:]:
            false = copy.deepcopy(timeline)
            false[key][k] |= change(timeline[key][k])
            yield lie, false
    for k, (pattern, words) in enumerate(WORDS):
        if re.search(pattern, timeline["answer"]):
            yield f"WORDS[{k}]", timeline | {"answer": re.sub(pattern, words, timeline["answer"], count=1)}
    yield "a mistake", timeline | {"mistakes": [{"kind": "tls"}]}


def main() -> int:
    planted: Counter[str] = Counter()
    missed = 0
    for path in map(Path, sys.argv[2:]):
        incident = Incident(path)
        timeline = tell(sys.argv[1], incident)
        # If a process is killed while it shuts down, both causes are true.
        is_ambiguous = any(incident.under(one, ["stop"]) & incident.under(one, ["kill", "crash"]) for one in incident.runs)
        if is_ambiguous or judge(Facts(incident, timeline))[0]:
            continue
        for lie, false in lies(timeline):
            planted[lie] += 1
            if not judge(Facts(incident, false))[0]:
                missed += 1
                print(f"{path.name}: the judge believes: {lie}")
    print(f"The judge found {planted.total() - missed} of {planted.total()} lies, of {len(planted)} kinds")
    return int(missed > 0 or 4 * len(planted) < 3 * (len(DATA) + len(WORDS)))


if __name__ == "__main__":
    sys.exit(main())
