"""What was true at each time of an incident that draw.py has stored."""

import gzip
import json
import re
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache, reduce
from itertools import combinations
from operator import and_, or_
from pathlib import Path

from draw import DURATION

Times = int  # a set of instants, with one bit for each millisecond

ALWAYS: Times = (1 << 1000 * DURATION) - 1
CUTS = ("isolate", "block")
# The longest time until a member misses its leader, or a leader its majority: the timeouts of the server files.
DETECTION = {"real_etcd": 2.1, "real_sentinel": 6.3, "real_zookeeper": 12.0}


def between(begin: float, end: float) -> Times:
    """Both ends belong to it."""
    first, last = max(0, round(1000 * begin)), round(1000 * end)
    return ((1 << last + 1) - (1 << first)) & ALWAYS if first <= last else 0


def union(parts: Iterable[Times]) -> Times:
    return reduce(or_, parts, 0)


def times_of(spans: Iterable[list[float]]) -> Times:
    return union(between(begin, end) for begin, end in spans)


@cache
def spans_of(times: Times) -> list[tuple[float, float]]:
    return [(run.start() / 1000, (run.end() - 1) / 1000) for run in re.finditer("1+", f"{times:b}"[::-1])]


@cache
def widen(times: Times, before: float, after: float) -> Times:
    return union(between(begin - before, end + after) for begin, end in spans_of(times))


def seconds(times: Times) -> float:
    return times.bit_count() / 1000


def at_least(count: int, parts: list[Times]) -> Times:
    """The times that belong to so many of the parts."""
    return union(reduce(and_, some, ALWAYS) for some in combinations(parts, count))


@dataclass
class Fault:
    kind: str
    members: list[str]  # of a block: the sender and the receiver
    begin: float
    times: Times


@dataclass
class Leadership:
    member: str
    begin: float
    end: float


class Incident:
    def __init__(self, path: Path) -> None:
        self.logs, text = gzip.decompress(path.read_bytes()).decode().split("==> truth.json <==\n")
        self.truth = truth = json.loads(text)
        algorithm = re.findall(r"algorithm: (\w+)", truth["scenario"])[0]
        self.detection = DETECTION[algorithm]
        self.faults = [Fault(kind, re.findall(r"[ns]\d", target), begin, between(begin, DURATION if end in (None, begin) else end))
                       for kind, target, begin, end in truth["faults"]]
        for fault in self.faults:  # a frozen process cannot shut down
            if fault.kind == "stop" and any(begin < fault.begin <= end + 0.001 for begin, end in truth["pauses"].get(fault.members[0], [])):
                fault.kind = "kill"
        self.runs = {member: times_of(spans) for member, spans in truth["lives"].items()}
        self.sentinels = [member for member in sorted(self.runs) if member.startswith("s")]
        self.voters = self.sentinels or sorted(self.runs)
        self.roles = [Leadership(*row) for row in truth["leaders"]]
        # A master that restarts has its role again. It is the cluster's master only while the sentinels name it.
        self.leaderships = self.named_masters() if self.sentinels else self.roles
        if self.sentinels:
            self.vacant = ALWAYS & ~union(self.serves(one) for one in self.leaderships)
        else:
            self.vacant = times_of([begin, end or DURATION] for begin, end in truth["outages"])

    def named_masters(self) -> list[Leadership]:
        """Only the sentinels' own lines tell whom they name."""
        lines = re.findall(r"00:00:(\S+) . (?:\+promoted-slave slave |\+switch-master \w+ \S+ \d+ )10\.0\.0\.(\d)", self.logs)
        named = [Leadership("n1", self.roles[0].begin, DURATION)]
        for at, member in sorted((float(at), f"n{number}") for at, number in lines):
            promoted = max(role.begin for role in self.roles if role.member == member and role.begin <= at + 0.001)
            if member != named[-1].member and promoted > named[-1].begin:
                named[-1].end = at
                named.append(Leadership(member, at, DURATION))
        return named

    def unconfirmed_promotions(self) -> int:
        """Of replicas that became master, but failed before a sentinel saw that."""
        return max(0, self.logs.count("MASTER MODE enabled") - (len(self.leaderships) - 1))

    def serves(self, master: Leadership) -> Times:
        member = master.member
        is_fit = self.works(member) & ~self.under(member, ["isolate"]) & ~self.stopping(member)
        return between(master.begin, master.end) & self.leads(member) & is_fit

    def leads(self, member: str) -> Times:
        return union(between(role.begin, role.end) for role in self.roles if role.member == member)

    def under(self, member: str, kinds: Iterable[str]) -> Times:
        return union(fault.times for fault in self.faults if member in fault.members and fault.kind in kinds)

    def works(self, member: str) -> Times:
        """Its process runs, and is not frozen."""
        return self.runs[member] & ~times_of(self.truth["pauses"].get(member, []))

    def stopping(self, member: str) -> Times:
        stops = [fault.begin for fault in self.faults if fault.kind == "stop" and member in fault.members]
        return union(between(at, end) for at in stops for begin, end in self.truth["lives"][member] if begin <= at <= end)

    def down(self, member: str) -> Times:
        """Also while it shuts down, if it serves no more. Redis then keeps its role, but holds back all writes."""
        serves = 0 if self.sentinels else self.leads(member)
        return ALWAYS & ~self.runs[member] | self.stopping(member) & ~serves

    def apart(self, member: str, peer: str) -> Times:
        """The peer gets no answer from the member, or cannot ask. A cut in one direction stops TCP in both."""
        blocked = union(fault.times for fault in self.faults if fault.kind == "block" and {member, peer} == set(fault.members))
        waits = times_of(self.truth["waits"].get(" ".join(sorted([member, peer])), []))
        unfit = union(ALWAYS & ~self.works(one) | self.under(one, ["isolate", "stop"]) for one in (member, peer))
        return blocked | waits | unfit | self.under(member, ["disk_stall"])

    def lacks_majority(self, member: str, linger: float) -> Times:
        """A voter counts as lost for `linger` seconds after it is back."""
        others = [widen(self.apart(voter, member) | self.apart(member, voter), 0, linger) for voter in self.voters if voter != member]
        return at_least((len(self.voters) + 1) // 2, others)

    def outage_before(self, at: float, near: float) -> tuple[float, float]:
        """The time without a leader that ends near `at`, or goes on then. It is empty if there is none."""
        found = spans_of(self.vacant)
        return next(((begin, min(end, at)) for begin, end in reversed(found) if begin <= at <= end + near), (at, at))
