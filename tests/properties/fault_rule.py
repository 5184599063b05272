"""Checks a trace against the rule for faults: each applies for its whole time, and the worst counts.

The expected behaviour comes from the scenario, not from the trace's lines about faults.
All faults affect the node TARGET or its links. Times are nanoseconds.
"""
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from enum import Enum, auto
from math import prod
from typing import NamedTuple

from runs import MS

TARGET = "n1"
LATENCY = 7 * MS  # of each link without a fault
ACTIONS = {"started", "timer", "sent", "delivered", "campaigned", "voted", "leads", "follows"}


class Effect(Enum):
    DOWN = auto()  # the amount is the grace period
    PAUSED = auto()
    CUT = auto()
    LOSSY = auto()
    HELD = auto()
    BUSY = auto()
    HANDLED_LATE = auto()  # the amount is the delay
    DELAYED = auto()  # the amount is the latency
    SLOWED = auto()  # the amount is the factor
    DUPLICATED = auto()  # the amount is the percentage
    DISK_STALLED = auto()
    INVISIBLE = auto()  # affects only clients, and must not disturb the other fault


class Fault(NamedTuple):
    effect: Effect
    amount: int
    begin: int
    end: int


class Period(NamedTuple):
    begin: int
    end: int

    def covers(self, time: int) -> bool:
        """An event at the very beginning may precede the fault."""
        return self.begin < time < self.end


@dataclass
class Message:
    number: str
    receiver: str
    sent: int
    deliveries: list[int] = field(default_factory=list)


def joined(periods: list[Period]) -> list[Period]:
    """There is no gap between adjacent periods."""
    result: list[Period] = []
    for period in sorted(periods):
        if result and period.begin <= result[-1].end:
            result[-1] = Period(result[-1].begin, max(result[-1].end, period.end))
        else:
            result.append(period)
    return result


class Run:
    """The faults of a scenario, and the target's events and messages in its trace."""

    def __init__(self, faults: list[Fault], is_tcp: bool, duration: int, trace: str) -> None:
        self.faults = faults
        self.is_tcp = is_tcp
        self.duration = duration
        self.edges = {time for fault in faults for time in (fault.begin, fault.end)}
        self.events: list[tuple[int, str]] = []
        messages: dict[str, Message] = {}
        for line in trace.splitlines():
            seconds, number, *words = line.split(maxsplit=6)
            time = int(seconds.replace(".", ""))
            cause = words.pop(0)[1:] if words[0].startswith("<") else ""
            if TARGET not in words[:3]:  # the node, the verb and the peer
                continue
            node, verb = words[:2]
            if node == TARGET:
                self.events.append((time, verb))
            if verb == "sent":
                messages[number] = Message(number, words[2], time)
            elif verb == "delivered":
                messages[cause].deliveries.append(time)
        self.messages = list(messages.values())

    def having(self, *effects: Effect) -> list[Fault]:
        return [fault for fault in self.faults if fault.effect in effects]

    def periods(self, *effects: Effect) -> list[Period]:
        return joined([Period(fault.begin, fault.end) for fault in self.having(*effects)])

    def amounts(self, effect: Effect, time: int) -> list[int]:
        return [f.amount for f in self.faults if f.effect is effect and f.begin <= time < f.end]

    def latency(self, time: int) -> int:
        return max(self.amounts(Effect.DELAYED, time), default=LATENCY) * prod(self.amounts(Effect.SLOWED, time))

    def times(self, *verbs: str) -> list[int]:
        return [time for time, verb in self.events if verb in verbs]

    def sent_in(self, period: Period) -> list[Message]:
        return [message for message in self.messages if period.covers(message.sent)]

    def pauses(self) -> list[Period]:
        """A pause needs a process, and ends with it."""
        return joined([Period(f.begin, min([f.end] + [time for time in self.times("crashed") if time >= f.begin]))
                       for f in self.having(Effect.PAUSED) if not self.amounts(Effect.DOWN, f.begin)])

    def safe_datagrams(self) -> list[Message]:
        """Those that no fault may drop, and that have the time to arrive."""
        if self.is_tcp:
            return []
        lossy = self.periods(Effect.CUT, Effect.LOSSY)
        last_start = max((period.end for period in self.periods(Effect.DOWN)), default=0)
        return [m for m in self.messages
                if not any(period.begin <= m.sent <= period.end for period in lossy)
                if m.receiver != TARGET or m.sent > last_start
                if m.sent + self.latency(m.sent) < self.duration]


# A check yields once for each case to which it applies: whether it holds, and for what.
Cases = Iterator[tuple[bool, Period | Message]]
CHECKS: list[Callable[[Run], Cases]] = []


def check(function: Callable[[Run], Cases]) -> Callable[[Run], Cases]:
    CHECKS.append(function)
    return function


@check
def a_node_does_not_act_while_it_is_down(run: Run) -> Cases:
    for period in run.periods(Effect.DOWN):
        deadlines = [f.begin + f.amount for f in run.having(Effect.DOWN)]
        exited = min(time for time in deadlines + run.times("crashed") if time >= period.begin)
        yield not any(exited < time < period.end for time in run.times(*ACTIONS)), period


@check
def a_node_starts_when_no_fault_keeps_it_down(run: Run) -> Cases:
    for period in run.periods(Effect.DOWN):
        yield period.end in run.times("started"), period


@check
def a_node_does_not_act_while_it_is_paused(run: Run) -> Cases:
    for period in run.pauses():
        yield not any(map(period.covers, run.times(*ACTIONS))), period


@check
def a_node_sends_again_after_all_faults(run: Run) -> Cases:
    healed = Period(max(run.edges), run.duration)
    yield any(map(healed.covers, run.times("sent"))), healed


@check
def a_stalled_disk_completes_no_write(run: Run) -> Cases:
    for period in run.periods(Effect.DISK_STALLED):
        yield not any(map(period.covers, run.times("synced"))), period


@check
def a_datagram_sent_during_a_cut_never_arrives(run: Run) -> Cases:
    if not run.is_tcp:
        for period in run.periods(Effect.CUT):
            for message in run.sent_in(period):
                yield not message.deliveries, message


@check
def tcp_retransmits_successfully_only_after_a_cut(run: Run) -> Cases:
    if run.is_tcp:
        for period in run.periods(Effect.CUT):
            for message in run.sent_in(period):
                for time in message.deliveries:
                    yield time >= period.end + LATENCY, message


@check
def no_message_arrives_before_its_longest_latency(run: Run) -> Cases:
    for period in run.periods(Effect.DELAYED, Effect.SLOWED):
        for message in run.sent_in(period):
            departures = [message.sent]
            if run.is_tcp:  # a later packet may carry the message, when the link is faster again
                departures += [edge for edge in run.edges if edge > message.sent]
            for time in message.deliveries:
                yield time >= min(departure + run.latency(departure) for departure in departures), message


@check
def a_held_message_waits_for_the_end_of_all_holds(run: Run) -> Cases:
    for period in run.periods(Effect.HELD):
        for message in run.sent_in(period):
            for time in message.deliveries:
                yield time >= period.end, message


@check
def a_busy_node_handles_no_message(run: Run) -> Cases:
    for period in run.periods(Effect.BUSY):
        if any(message.receiver == TARGET for message in run.sent_in(period)):
            yield not any(map(period.covers, run.times("delivered"))), period


@check
def a_message_waits_for_the_delay_of_a_busy_node(run: Run) -> Cases:
    for fault in run.having(Effect.HANDLED_LATE):
        for message in run.sent_in(Period(fault.begin, fault.end)):
            if message.receiver == TARGET:
                for time in message.deliveries:
                    yield time >= min(message.sent + LATENCY + fault.amount, fault.end), message


@check
def a_datagram_that_no_fault_drops_arrives(run: Run) -> Cases:
    for message in run.safe_datagrams():
        yield bool(message.deliveries), message


@check
def a_duplicated_datagram_arrives_twice(run: Run) -> Cases:
    if run.having(Effect.DUPLICATED):
        for message in run.safe_datagrams():
            if 100 in run.amounts(Effect.DUPLICATED, message.sent) and message.sent not in run.edges:
                yield len(message.deliveries) == 2, message


@check
def a_datagram_arrives_once_and_on_time_after_all_faults(run: Run) -> Cases:
    if not run.is_tcp:
        for message in run.sent_in(Period(max(run.edges), run.duration - LATENCY)):
            yield message.deliveries == [message.sent + LATENCY], message
