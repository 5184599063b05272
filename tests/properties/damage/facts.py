"""Checks the data of a timeline, as `conclave logs --json` gives them, against the truth of a drawn incident."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from draw import DURATION
from incident import ALWAYS, CUTS, Fault, Incident, Leadership, Times, between, seconds, union, widen
from truth import instant

ZERO = instant("2000-01-01T00:00:00Z")  # of the simulated clock
NEAR = 0.3  # seconds between an event and its line
RETRY = 1.2  # a peer tries again once a second, so it notices a return so late
ENDS_PROCESS = ("kill", "crash", "stop")
# A cause, and the faults of the old leader that make it true.
OWN_FAULTS = {"stop": ["stop"], "transfer": ["stop"], "crash": ["kill", "crash"], "exit": ENDS_PROCESS, "disk_stall": ["disk_stall"]}
# What `possible_faults` must list for a fault of the old leader.
POSSIBLE = {"pause": "pause", "isolate": "cut", "block": "cut", "disk_stall": "disk_stall",
            "crash": "crash", "kill": "crash", "stop": "crash"}


def time_of(text: str) -> float:
    return instant(text) - ZERO


def times_in(entry: dict[str, Any]) -> Times:
    return between(time_of(entry["from"]), time_of(entry["to"]))


@dataclass
class Change:
    """The loss of a leader, as the timeline tells it."""
    told: dict[str, Any]
    old: Leadership
    lost: Times  # from the true begin of the outage until the successor


class Facts:
    def __init__(self, incident: Incident, timeline: dict[str, Any]) -> None:
        self.incident, self.timeline = incident, timeline
        self.end = max((time_of(entry["to"]) for entry in timeline["periods"] + timeline["member_states"]), default=DURATION)
        self.found = [self.find(leader) for leader in timeline["leaders"]]
        self.changes = [self.change_of(told, old, new.begin)
                        for told, old, new in zip(timeline["leaders"][1:], self.found, self.found[1:]) if old and new]
        if "leaderless" in timeline and self.found and self.found[-1]:
            self.changes.append(self.change_of(timeline["leaderless"], self.found[-1], self.end))

    def find(self, leader: dict[str, Any]) -> Leadership | None:
        """If it is not exact, the line that names a leader can be that of a member which has not missed it yet."""
        at, late = time_of(leader["at"]), self.incident.detection
        return next((role for role in reversed(self.incident.roles) if role.member == leader["member"]
                     and (abs(role.begin - at) < NEAR if leader["exact"] else role.begin - NEAR < at < role.end + late)), None)

    def change_of(self, told: dict[str, Any], old: Leadership, until: float) -> Change:
        """The old leader can have served again while the election went on."""
        last = min(old.end, until)
        begin = min(self.incident.outage_before(last, self.incident.detection)[0], last)
        return Change(told, old, between(max(begin, old.begin) - NEAR, until + NEAR))

    def allows(self, member: str, state: str, peers: list[str]) -> Times:
        """When the member was in this state. A frozen process is `up`."""
        real = self.incident
        if state == "up":
            return widen(real.runs[member], NEAR, NEAR)
        if state == "down":
            return widen(real.down(member), NEAR, NEAR)
        if state == "never_joined":
            return widen(real.runs[member] & real.lacks_majority(member, real.detection) & ~real.leads(member), NEAR, NEAR)
        if state == "unreachable":  # the list has each peer that missed it at some time of the span
            return widen(union(real.apart(member, peer) for peer in peers), NEAR, RETRY)
        return ALWAYS if state == "unknown" else 0

    def check_states(self) -> Iterator[str]:
        for state in self.timeline["member_states"]:
            member, peers, times = state["member"], state["peers"], times_in(state)
            what = f"{state['state']} from {time_of(state['from']):.1f} to {time_of(state['to']):.1f}"
            if member not in self.incident.runs or not set(peers) <= set(self.incident.runs):
                yield f"there is no member {member}, or not each of {peers}"
            elif wrong := times & ~self.allows(member, state["state"], peers):
                yield f"{member} was not {what}: {seconds(wrong):.1f} s of that are false"
            elif state["state"] == "unreachable":
                yield from (f"for {peer}, {member} was not {what}" for peer in peers
                            if not times & self.allows(member, "unreachable", [peer]))

    def is_cause(self, cause: str, change: Change) -> bool:
        real, old = self.incident, change.old.member
        if cause in OWN_FAULTS:  # it must still have had its role
            held = between(change.old.begin, change.old.end + NEAR)
            return bool(real.under(old, OWN_FAULTS[cause]) & change.lost & held)
        recent = widen(change.lost, real.detection, 0)
        if cause == "lost_quorum":
            return bool(real.lacks_majority(old, RETRY) & recent)
        if cause in ("silence", "higher_term"):
            return any(real.apart(old, voter) & recent for voter in real.voters if voter != old)
        return cause in ("unknown", "resigned")

    def check_change(self, change: Change) -> Iterator[str]:
        old, cause, possible = change.old.member, change.told["cause"], change.told["possible_faults"]
        if not self.is_cause(cause, change):
            yield f"{old} was not lost by {cause}"
        faults = [fault for fault in self.incident.faults if fault.times & change.lost]
        true = {POSSIBLE[fault.kind] for fault in faults if old in fault.members}
        if any(fault.members != [old] for fault in faults):
            true |= {"others_lost", "follower_cut"}
        if possible and true.isdisjoint(possible):
            yield f"{old} was lost by {' or '.join(fault.kind for fault in faults)}, which {possible} lacks"

    def check_leaders(self) -> Iterator[str]:
        for k, (leader, real) in enumerate(zip(self.timeline["leaders"], self.found)):
            if real is None or real in self.found[:k]:
                yield f"{leader['member']} did not begin to lead at {time_of(leader['at']):.1f}"
        for change in self.changes:
            yield from self.check_change(change)

    def outage_bounds(self, period: dict[str, Any]) -> tuple[float, float]:
        """The true length of this outage without its doubtful parts, and with them: a leader that is back, but that no
        majority has heard again, has the role and cannot serve."""
        real, end = self.incident, time_of(period["to"])
        begin, last = real.outage_before(end, NEAR)
        unheard = [widen(real.lacks_majority(one.member, 0), 0, RETRY) & between(one.begin, one.end) for one in real.leaderships]
        earliest = end - (period["outage_max"] or DURATION)
        return last - begin, seconds((real.vacant | union(unheard)) & between(min(begin, earliest), end))

    def check_outage(self, what: str, period: dict[str, Any]) -> Iterator[str]:
        least, most = self.outage_bounds(period)
        if (period["outage_min"] or 0) > most + NEAR:
            yield f"{what}: it lasted for only {most:.1f} s, not {period['outage_min']} s"
        if period["outage_max"] is not None and period["outage_max"] < least - NEAR:
            yield f"{what}: it lasted for {least:.1f} s, more than {period['outage_max']} s"

    def surely_until(self, end: float, after: dict[str, Any] | None) -> float:
        """Nobody misses a leader at once, so the end of its period is an estimate."""
        if after and after["state"] == "two_leaders":
            return end
        if after and after.get("outage_max") is not None:
            return min(end, time_of(after["to"]) - float(after["outage_max"]))
        return end - self.incident.detection

    def check_periods(self) -> Iterator[str]:
        real, periods = self.incident, self.timeline["periods"]
        for period, after in zip(periods, [*periods[1:], None]):
            begin, end = time_of(period["from"]), time_of(period["to"])
            what = f"{period['state']} from {begin:.1f} to {end:.1f}"
            if period["state"] == "no_leader":
                yield from self.check_outage(what, period)
            elif period["state"] == "two_leaders":
                if any(between(begin, end) & ~widen(real.leads(one) & real.works(one), NEAR, NEAR) for one in period["members"]):
                    yield f"{what}: they did not both lead"
            elif period["state"] == "leader":
                leads = real.leads(period["members"][0])
                # The bounds of the next outage can leave only the first instant of the period certain.
                led_at_first = between(begin - NEAR, begin + NEAR) & leads
                if not led_at_first or between(begin + NEAR, self.surely_until(end, after) - NEAR) & ~leads:
                    yield f"{what}: {period['members'][0]} did not lead all the time"

    def check_mistakes(self) -> Iterator[str]:
        """The servers are set up well. But a cut that lasts to the end is no different from a firewall."""
        is_cut = any(fault.kind in CUTS and fault.times & between(self.end, self.end) for fault in self.incident.faults)
        for mistake in self.timeline["mistakes"]:
            if not (mistake["kind"] == "unreachable" and is_cut):
                yield f"the mistake {mistake['kind']} is invented"

    def falsehoods(self) -> list[str]:
        return [*self.check_states(), *self.check_leaders(), *self.check_periods(), *self.check_mistakes()]

    def names(self, fault: Fault) -> bool:
        """The timeline has the member down or out of reach at that time, or has lost it as leader for a fitting cause."""
        for state in self.timeline["member_states"]:
            is_down = state["state"] == "down" and fault.kind in ENDS_PROCESS
            is_link = fault.kind != "block" or not set(fault.members).isdisjoint(state["peers"])
            fits = is_down or (state["state"] == "unreachable" and is_link)
            if fits and state["member"] in fault.members and times_in(state) & widen(fault.times, 0, NEAR):
                return True
        return any(change.old.member in fault.members and fault.times & change.lost
                   and fault.kind in OWN_FAULTS.get(change.told["cause"], POSSIBLE)
                   and change.told["cause"] not in ("unknown", "resigned") for change in self.changes)
