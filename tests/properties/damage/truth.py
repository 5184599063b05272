"""What really happened in the recordings of tests/data/logs, and the check of a timeline against that."""

import csv
import math
import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

LOGS = Path(__file__).resolve().parents[2] / "data/logs"

# What was done to the cluster, and the causes that are true of it. `unknown` and `resigned` name no reason,
# and `startup` says only that the timeline has no earlier leader.
CAUSES = {
    "earlier": "", "start": "", "restore": "", "unseal": "",
    "kill_and_failover": "crash exit silence transfer",
    "kill": "crash exit silence", "stop": "stop exit transfer silence", "sick": "unhealthy stop silence",
    "freeze": "silence lost_quorum", "busy_disk": "silence disk_stall", "isolate": "silence lost_quorum",
    "transfer": "transfer", "return": "takeover higher_term", "isolate_follower": "higher_term",
    "kill_followers": "lost_quorum", "freeze_followers": "lost_quorum",
    "freeze_store": "lease", "isolate_store": "lease silence", "freeze_client": "lease", "isolate_client": "lease",
    "thaw_retakes_key": "", "retakes_key": "",
}
# If the timeline lists the possible faults of a change, one of these must be among them.
POSSIBLE = {
    "freeze": "pause", "isolate": "cut", "busy_disk": "disk_stall", "kill": "crash", "isolate_follower": "follower_cut",
    "kill_followers": "others_lost", "freeze_followers": "others_lost", "freeze_store": "store", "isolate_store": "store cut",
    "freeze_client": "pause", "isolate_client": "cut",
}
# In these recordings, the store was set up anew with the id of the old one. All others have no mistake.
MISTAKES = {f"drills/patroni-{name}": "identity" for name in (
    "empty-store-new-token", "empty-store-same-id", "store-lost-failsafe")}
NEWS = 1.5  # seconds between a victory, the polling that saw it, and a line about it
STALE = 10.0  # a member that returns can name the old leader so long after the change
LATE = 0.15  # the script noted a fault so much before it took effect, or after


@dataclass
class Leadership:
    at: float  # -inf: before the recording
    member: str  # "": the recording ends without a leader
    action: str
    lost: tuple[float, float] | None  # the leader before was lost between these instants


def instant(text: str) -> float:
    return datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp()


def rows(name: str) -> list[dict[str, str]]:
    with open(LOGS / name, encoding="utf-8") as file:
        return list(csv.DictReader(file))


def read_truths() -> dict[str, list[Leadership]]:
    """The leaderships of each recording, in the order of time."""
    truths: dict[str, list[Leadership]] = {}
    for row in rows("truth.csv"):
        truths.setdefault(row["log"], []).append(Leadership(instant(row["at"]), row["member"], row["action"], None))
    for row in rows("outages.csv"):
        lost = instant(row["led"]) - float(row["seconds"])
        for leadership in truths.get(row["log"], []):
            if abs(leadership.at - instant(row["led"])) < NEWS:
                leadership.lost = (lost, lost)
    for row in rows("drills/truth.csv"):
        between = (instant(row["lost"]), instant(row["lost_by"] or row["lost"])) if row["lost"] else None
        at = instant(row["at"]) if row["at"] else -math.inf
        truths.setdefault("drills/" + row["log"], []).append(Leadership(at, row["member"], row["action"], between))
    return {log: sorted(truth, key=lambda leadership: leadership.at) for log, truth in truths.items()}


ALIASES = {row["name"]: row["member"] for row in rows("names.csv")}


def is_called(member: str, name: str) -> bool:
    """Members have a number, which also ends their file's name, their address or their id."""
    found = re.fullmatch(r"(?:[a-z]*|10\.0\.0\.)(\d)(?::\d+| \(1\)|__1_)?", ALIASES.get(name, name))
    return found is not None and member.endswith(found[1])


class Judge:
    def __init__(self, log: str, truth: list[Leadership], timeline: dict[str, Any]) -> None:
        self.mistake = MISTAKES.get(log)
        self.truth = truth
        self.timeline = timeline
        self.late = LATE + any("whole seconds" in note for note in timeline["notes"])
        self.found = [self.find(leader) for leader in timeline["leaders"]]

    def find(self, leader: dict[str, Any]) -> Leadership | None:
        """A leader that is not exact can be one that was lost, or was replaced a moment ago."""
        at = instant(leader["at"])
        named = [(k, real) for k, real in enumerate(self.truth) if is_called(real.member, leader["member"])]
        if leader["exact"]:
            near = [real for _, real in named if abs(real.at - at) < NEWS]
            return min(near, key=lambda real: abs(real.at - at)) if near else None
        fitting = [real for k, real in named if real.at - NEWS < at < self.replaced(k) + STALE]
        return fitting[-1] if fitting else None

    def replaced(self, k: int) -> float:
        """A leader that was frozen or cut off claims its office until it hears of its successor."""
        after = self.truth[k + 1:]
        if after and after[0].action.startswith(("freeze", "isolate")):
            after = after[1:]
        return after[0].at if after and after[0].member else math.inf

    def check_bounds(self, what: str, told: dict[str, Any], real: Leadership, end: float) -> Iterator[str]:
        """`end` is when the timeline ends the outage. It may count the time until the winner served."""
        if real.lost is None or told["outage_min"] is None:
            return
        shortest, longest = min(end, real.at) - real.lost[1], max(end, real.at) - real.lost[0]
        if end < real.at - NEWS:  # the logs end before the outage does
            longest = end - real.lost[0]
        if told["outage_min"] > longest + self.late or (
                told["outage_max"] is not None and told["outage_max"] < shortest - self.late):
            yield f"{what}: {told['outage_min']} s to {told['outage_max']} s, but it took {longest:.2f} s"

    def check_cause(self, what: str, cause: str, real: Leadership) -> Iterator[str]:
        if cause not in ["unknown", "resigned", *CAUSES[real.action].split()]:
            yield f"{what}: the cause is {cause}, but it was {real.action}"

    def check_leaders(self) -> Iterator[str]:
        for k, (leader, real) in enumerate(zip(self.timeline["leaders"], self.found)):
            what, at = f"{leader['member']} at {leader['at']}", instant(leader["at"])
            if real is None:
                yield f"{what} did not lead"
                continue
            if real in self.found[:k]:
                yield f"{what} counts twice"
            if not (k == 0 and leader["cause"] == "startup"):
                yield from self.check_cause(what, leader["cause"], real)
            possible = set(leader["possible_faults"])
            if possible and real.action in POSSIBLE and possible.isdisjoint(POSSIBLE[real.action].split()):
                yield f"{what}: the possible faults are {sorted(possible)}, but it was {real.action}"
            # If the timeline lacks a leader that lasted for a moment, the outage is the one before that leader.
            lacked = [other for other in self.truth if 0 < real.at - other.at < NEWS and other not in self.found]
            yield from self.check_bounds(what, leader, (lacked + [real])[0], at)

    def check_ending(self) -> Iterator[str]:
        found = [real for real in self.found if real is not None]
        if "leaderless" in self.timeline and self.timeline["leaderless"]["cause"] != "unknown":
            after = [real for real in self.truth if not found or real.at > found[-1].at]
            cause = self.timeline["leaderless"]["cause"]
            if after and all(cause not in CAUSES[real.action].split() for real in after):
                yield from self.check_cause("the end", cause, after[0])

    def check_outage(self, what: str, period: dict[str, Any]) -> Iterator[str]:
        """Only an outage that no leader's row has: one at the end, or one without a change."""
        if any(all(leader[key] == period[key] for key in ("outage_min", "outage_max")) for leader in self.timeline["leaders"]):
            return
        end = instant(period["to"])
        real = next((real for real in self.truth if real.at > end - NEWS), None)
        if real is not None:
            yield from self.check_bounds(what, period, real, end)
        elif self.truth[-1].lost is not None and period["outage_min"] > NEWS:
            yield f"{what}: there was a leader"

    def check_leadership(self, what: str, name: str, begin: float, end: float) -> Iterator[str]:
        """A leader that is frozen keeps its period if no log shows its successor."""
        for real, until in zip(self.truth, [real.at for real in self.truth[1:]] + [math.inf]):
            if real in self.found and not is_called(real.member, name) and min(end, until) - max(begin, real.at) > STALE:
                yield f"{what}: {name} leads, but {real.member} did"

    def check_periods(self) -> Iterator[str]:
        for period in self.timeline["periods"]:
            what = f"{period['state']} from {period['from']} to {period['to']}"
            begin, end = instant(period["from"]), instant(period["to"])
            if period["state"] == "no_leader":
                yield from self.check_outage(what, period)
            if period["state"] == "leader":
                yield from self.check_leadership(what, period["members"][0], begin, end)
            for name in period["members"]:
                if not any(is_called(real.member, name) for real in self.truth if real.at < end + NEWS):
                    yield f"{what}: {name} had not led"

    def check_states(self) -> Iterator[str]:
        """The truth has only the leaders. A member that wins an election runs."""
        for state in self.timeline["member_states"]:
            begin, end = instant(state["from"]), instant(state["to"])
            for real in self.truth if state["state"] in ("down", "never_joined") else []:
                if begin + NEWS < real.at < end - NEWS and is_called(real.member, state["member"]):
                    yield f"{state['member']} was not {state['state']} from {state['from']} to {state['to']}"

    def falsehoods(self) -> list[str]:
        blamed = [f"the mistake {mistake['kind']} is invented" for mistake in self.timeline["mistakes"]
                  if mistake["kind"] != self.mistake]
        return [*self.check_leaders(), *self.check_ending(), *self.check_periods(), *self.check_states(), *blamed]
