"""Checks the sentences of a timeline against the truth of a drawn incident.

Each claim is a regular expression with a check. What no claim matches has no member, time or number, or else it is
listed as unchecked. So a new kind of sentence needs a new claim here.
"""

import re
from collections.abc import Callable

from facts import ENDS_PROCESS, NEAR, RETRY, Facts
from incident import ALWAYS, CUTS, Times, at_least, between, seconds, spans_of, union, widen

Check = Callable[[Facts, re.Match[str]], bool]

PARTS = {"MEMBERS": r"MEMBER(?:(?:, | and )MEMBER)*", "MEMBER": r"[ns]\d", "TIME": r"00:0\d:\d\d(?:\.\d+)?",
         "LENGTH": r"[\d.]+ (?:ms|s)", "LEADER": "(?:leader|master)", "PLACE": r"\((?:\d+ lines, the first at )?stdin:\d+\)"}
STATES = {"was down": "down", "restarted": "down", "was unreachable": "unreachable", "refused connections": "unreachable",
          "ran, but did not join,": "never_joined"}
CAUSES = {"@ was shut down": "stop", "@ crashed or was killed": "crash", r"the process of @ ended": "exit",
          "a leadership transfer replaced @": "transfer", "@ lost quorum": "lost_quorum",
          "a member with a higher term deposed @": "higher_term", "@ stepped down for an unknown reason": "resigned",
          "the followers stopped hearing from @ while its disk stalled": "disk_stall",
          "the (?:followers|sentinels) stopped hearing from @(?! while|, and then)": "silence"}
# The words for a possible fault, and the kinds of faults that they mean.
FAULTS = {"a pause": ["pause"], "a partition": CUTS, "a slow disk": ["disk_stall"], "the end of a process": ENDS_PROCESS,
          "the loss of the other members": ["pause", *CUTS, *ENDS_PROCESS]}
# These say what the logs have or lack, or what would hold under a condition. The run cannot refute them.
NOT_ABOUT_THE_RUN = [
    r"stdin:\d+", r"MEMBER logged \d+ warnings? about", r"(?:By TIME, )?MEMBER stopped hearing from (?:MEMBER|the LEADER)",
    r"If it ran all the time, .*? lasted LENGTH",
    r"MEMBER did not log a step-down; .*? while MEMBER led", r"Two LEADERs may have run .*? paused",
    r"about LENGTH if you have the default timeouts", r"nor (?:is|are) \d+ changes? whose", r"MEMBERS restarted, but no later line",
    r"MEMBERS (?:could not connect to|could not reach|got no valid answer from) .*? PLACE", r"\d+ lines, the first",
    r"At TIME, MEMBER (?:reported that|began an election|did not hear from (?:MEMBER|the LEADER))", r"TILT mode lasts for 30 s",
    r"At TIME, MEMBER (?:reported a problem|was asking for votes|got a leadership transfer request|agreed with other voters to replace MEMBER)",
    r'At TIME, MEMBER (?:lost its connection to|got no answer from|got "connection refused" from) (?:MEMBER|the LEADER)', r"a replica-priority above 0",
]

CLAIMS: list[tuple[re.Pattern[str], Check]] = []


def expand(pattern: str) -> re.Pattern[str]:
    for name, text in PARTS.items():
        pattern = pattern.replace(name, text)
    return re.compile(pattern)


def claim(pattern: str) -> Callable[[Check], Check]:
    def add(check: Check) -> Check:
        CLAIMS.append((expand(pattern), check))
        return check
    return add


def clock(text: str) -> tuple[float, float]:
    """The first and the last instant that a time of day can mean."""
    at = 60 * int(text[3:5]) + float(text[6:])
    return at, at if "." in text else at + 0.999


def length(text: str) -> float:
    return float(text.split()[0]) / (1000 if text.endswith("ms") else 1)


def members(text: str | None) -> list[str]:
    return re.findall(PARTS["MEMBER"], text or "")


def holds(true: Times, begin: str, end: float | None = None) -> bool:
    """At the time `begin`, and from then until `end`."""
    first, last = clock(begin)
    return bool(true & between(first, last)) and (end is None or not between(last, end) & ~true)


def doubtful(facts: Facts) -> Times:
    """There was no leader, or no majority heard it."""
    real = facts.incident
    return widen(real.vacant | union(real.lacks_majority(one.member, RETRY) & between(one.begin, one.end) for one in real.leaderships),
                 NEAR, NEAR)


# ---- Members


@claim(rf"(?P<member>MEMBER) (?P<state>{'|'.join(STATES)})(?: (?:for|of) (?P<peers>MEMBERS))? (?:from|at) (?P<begin>TIME)"
       r"(?: to (?:at least )?(?P<end>TIME|the end of the logs))? PLACE"
       r"(?:; it was \w+ (?P<count>\d+) times in all)?")
def member_was_away(facts: Facts, said: re.Match[str]) -> bool:
    real, member, state, peers = facts.incident, said["member"], STATES[said["state"]], members(said["peers"])
    end = facts.end if said["end"] == "the end of the logs" else clock(said["end"])[0] if said["end"] else None
    faults = [fault for fault in real.faults if state != "down" or (fault.kind in ENDS_PROCESS and member in fault.members)]
    return int(said["count"] or 0) <= len(faults) and holds(facts.allows(member, state, peers), said["begin"], end)


@claim(r"So (?:quorum was lost|there was no majority): (?P<most>at most |only )?(?P<left>\d+) of (?P<all>\d+) \w+ (?:was|were) "
       r"(?P<how>available|reachable)")
def majority_was_lost(facts: Facts, said: re.Match[str]) -> bool:
    """It holds from the last time of the sentence before."""
    real, left = facts.incident, int(said["left"])
    before = said.string[:said.start()].split(". ")[-2]
    since = max(expand("TIME").findall(before))
    if int(said["all"]) != len(real.voters) or 2 * left > len(real.voters):
        return False
    if said["how"] == "reachable":  # of some voter; and no leader has a majority
        return holds(union(real.lacks_majority(one, RETRY) for one in real.voters) & doubtful(facts), since)
    away = [facts.allows(one, "never_joined" if f"{one} ran, but" in before else "down", []) for one in real.voters]
    others = [facts.allows(one, "up", []) for one in real.voters if one not in members(before)]
    enough = ALWAYS if said["most"] == "at most " else at_least(left, others)
    return holds(at_least(len(away) - left, away) & enough, since)


@claim(r"(?P<member>MEMBER) could not reach (?P<count>\d+) voters?")
def voters_were_lost(facts: Facts, said: re.Match[str]) -> bool:
    real, member = facts.incident, said["member"]
    lost = [facts.allows(one, "unreachable", [member]) for one in real.voters if one != member]
    return bool(at_least(int(said["count"]), lost) & between(real.leaderships[0].begin + real.detection, facts.end))


@claim(r"Find out what ended the process of (?P<member>MEMBER)")
def process_ended(facts: Facts, said: re.Match[str]) -> bool:
    return bool(facts.incident.under(said["member"], ENDS_PROCESS))


@claim(r"Look for (?P<faults>[^.]*?) shortly before (?P<at>TIME)")
def fault_came_before(facts: Facts, said: re.Match[str]) -> bool:
    kinds = {kind for words, some in FAULTS.items() if words in said["faults"] for kind in some}
    times = union(fault.times for fault in facts.incident.faults if fault.kind in kinds)
    return holds(widen(times, 0, facts.incident.detection), said["at"])


@claim(r"At (?P<at>TIME), (?P<member>MEMBER) (?:did not hear from|stopped following|began|was asking|knew no)[^()]* PLACE, and no LEADER change")
@claim(r"(?P<member>MEMBER) found no LEADER from (?P<at>TIME) on")
@claim(r"From (?P<at>TIME) on, \d+ elections? of (?P<member>MEMBER) failed")
def member_lost_leader(facts: Facts, said: re.Match[str]) -> bool:
    real = facts.incident
    apart = union(real.apart(one.member, said["member"]) & between(one.begin, one.end) for one in real.leaderships)
    return holds(widen(apart | real.vacant, NEAR, real.detection), said["at"])


# ---- Leaders


@claim(r"(?P<least>At least )?(?P<count>\d+) (?:LEADER changes?|elections?(?(least)|(?= \(\d+ re-)))"
       r"(?: \((?P<same>\d+) re-elected the same member\))?(?: in LENGTH)?")
def leader_changed(facts: Facts, said: re.Match[str]) -> bool:
    """A loss at the end of the logs can count as a change. So can an unconfirmed promotion, and the way back from it."""
    real = facts.incident
    true = sum(one.begin < facts.end + NEAR for one in real.leaderships) - 1
    pending = bool(widen(real.vacant, 0, real.detection) & between(facts.end, facts.end))
    members = [one.member for one in real.leaderships if one.begin < facts.end + NEAR]
    if not said["least"] and int(said["same"] or 0) != sum(a == b for a, b in zip(members, members[1:])):
        return False
    return (0 if said["least"] else true) <= int(said["count"]) <= true + pending + 2 * real.unconfirmed_promotions()


@claim(r"The logs show only one LEADER, (?P<member>MEMBER), in LENGTH")
def leader_stayed(facts: Facts, said: re.Match[str]) -> bool:
    return [one.member for one in facts.incident.leaderships if one.begin < facts.end] == [said["member"]]


@claim(r"The logs name no LEADER in LENGTH")
def nobody_led(facts: Facts, _: re.Match[str]) -> bool:
    return not facts.incident.leaderships


@claim(r"(?P<member>MEMBER) became LEADER at TIME, as the logs end")
@claim(r"The logs show no successor of (?P<member>MEMBER)")
def leader_was_last(facts: Facts, said: re.Match[str]) -> bool:
    return [one.member for one in facts.incident.leaderships if one.begin < facts.end][-1] == said["member"]


@claim(r"(?P<member>MEMBER) was the LEADER\.")
def member_led(facts: Facts, said: re.Match[str]) -> bool:
    """facts.py checks the time of the period."""
    return any(period["members"] == [said["member"]] and said[0] in period["reason"] for period in facts.timeline["periods"])


@claim(r"stopped hearing from (?P<member>MEMBER), and then returned to it")
def leader_was_away(facts: Facts, said: re.Match[str]) -> bool:
    real = facts.incident
    return bool(real.lacks_majority(said["member"], RETRY) & between(real.leaderships[0].begin + real.detection, facts.end))


def add_cause(words: str, cause: str) -> None:
    @claim(r"(?:(?P<count>\d+) times, )?" + words.replace("@", "(?:(?P<member>MEMBER)|the LEADER)"))
    def leader_was_lost(facts: Facts, said: re.Match[str]) -> bool:
        fitting = [change for change in facts.changes if said["member"] in (None, change.old.member) and facts.is_cause(cause, change)]
        return len(fitting) >= (len(facts.timeline["leaders"]) - 1 if "Each time, " + said[0] in said.string else int(said["count"] or 1))


for cause_words, cause_name in CAUSES.items():
    add_cause(cause_words, cause_name)


@claim(r"(?P<member>MEMBER) had not stepped down, so clients")
def leader_ran_on(facts: Facts, said: re.Match[str]) -> bool:
    return bool(facts.incident.leads(said["member"]) & doubtful(facts))


@claim(r"its log measures a stall of (?P<length>LENGTH)")
def leader_stalled(facts: Facts, said: re.Match[str]) -> bool:
    stalls = [fault.times for fault in facts.incident.faults if fault.kind in ("pause", "disk_stall")]
    # Two faults of one member can overlap.
    lengths = [*map(seconds, stalls), *(end - begin for begin, end in spans_of(union(stalls)))]
    return any(abs(true - length(said["length"])) < facts.incident.detection for true in lengths)


@claim(r"two LEADERs ran at once for (?P<least>at least )?(?P<length>LENGTH)(?:, from| in \d+ periods; the longest began at) (?P<begin>TIME)")
def two_led(facts: Facts, said: re.Match[str]) -> bool:
    real, told = facts.incident, length(said["length"])
    both = at_least(2, [real.leads(one) & real.works(one) for one in real.runs]) & between(0, facts.end)
    named = [end - max(begin, clock(said["begin"])[1]) for begin, end in spans_of(both) if holds(between(begin - NEAR, end), said["begin"])]
    slack = NEAR + told / 20  # the sentence has two digits
    return bool(named) and told <= seconds(both) + slack and (bool(said["least"]) or told >= named[0] - slack)


@claim(r"(?P<one>MEMBER) acted as a second LEADER while (?P<other>MEMBER) led")
@claim(r"\((?P<one>MEMBER) and (?P<other>MEMBER)\)")
def both_led(facts: Facts, said: re.Match[str]) -> bool:
    real = facts.incident
    return said["one"] != said["other"] and bool(real.leads(said["one"]) & real.works(said["one"]) & real.leads(said["other"]))


# ---- Outages


@claim(r"The logs show (?:about LENGTH without a LEADER \()?(?:(?P<min>LENGTH) to |at most |at least (?P<least>LENGTH))"
       r"(?P<max>LENGTH)?(?: without a LEADER|\))(?:, in (?P<count>\d+) outages)?")
def total_was(facts: Facts, said: re.Match[str]) -> bool:
    """The total has only the outages that the timeline lists, and says so."""
    bounds = [facts.outage_bounds(period) for period in facts.timeline["periods"] if period["state"] == "no_leader"]
    slack = NEAR * len(bounds)
    low, high = length(said["min"] or said["least"] or "0 s"), length(said["max"] or "1000 s")
    is_counted = int(said["count"] or 0) <= len(bounds)
    return is_counted and low <= sum(most for _, most in bounds) + slack and high >= sum(least for least, _ in bounds) - slack


@claim(r"outage lasts from (?P<about>about )?(?P<begin>TIME)(?: or earlier)? to the end of the logs")
@claim(r"whether there was a LEADER from (?P<about>)(?P<begin>TIME) on")
def outage_lasted(facts: Facts, said: re.Match[str]) -> bool:
    return holds(widen(doubtful(facts), facts.incident.detection if said["about"] else 0, 0), said["begin"], facts.end)


@claim(r"From (?P<begin>TIME) on, \d+ (?:election|failover)s? failed")
def elections_failed(facts: Facts, said: re.Match[str]) -> bool:
    """The truth does not count them."""
    return holds(doubtful(facts), said["begin"])


@claim(r"By (?P<at>TIME), ")
@claim(r"At (?P<at>TIME), (?=MEMBER (?:lost quorum|was shut down|stepped down)|a member with|a leadership transfer)")
def loss_was_then(facts: Facts, said: re.Match[str]) -> bool:
    return any(holds(change.lost, said["at"]) for change in facts.changes)


def check(facts: Facts, text: str) -> tuple[list[str], list[str]]:
    """The false claims of the text, and its sentences that have unchecked parts."""
    false, rest = [], text
    matches = [(said, is_true) for pattern, is_true in CLAIMS for said in pattern.finditer(text)]
    for said, is_true in matches:
        if not set(members(said[0])) <= set(facts.incident.runs) or not is_true(facts, said):
            false.append(f'"{said[0]}" is false')
    for said in [*(said for said, _ in matches), *(said for other in NOT_ABOUT_THE_RUN for said in expand(other).finditer(text))]:
        rest = rest[:said.start()] + "_" * len(said[0]) + rest[said.end():]
    unchecked = [one[0] for one in re.finditer(r"\S.*?\.(?= |$)", text) if re.search(r"\d", rest[one.start():one.end()])]
    return false, unchecked
