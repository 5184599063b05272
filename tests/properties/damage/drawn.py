"""drawn.py CONCLAVE FILE…: judges what `conclave logs` tells about incidents that draw.py has stored.

It fails if a timeline is false, if the timelines name clearly fewer than four of five faults, or if more than a tenth of them
have a sentence that no check reads.
"""

import json
import math
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path
from typing import Any

import sentences
from facts import Facts
from incident import Incident


def tell(conclave: str, incident: Incident) -> dict[str, Any]:
    run = subprocess.run([conclave, "logs", "--json"], input=incident.logs, capture_output=True, text=True, check=True)
    # A log of Redis need not show its address.
    timeline: dict[str, Any] = json.loads(re.sub(r"10\.0\.0\.(\d):6379", r"n\1", run.stdout))
    return timeline


def judge(facts: Facts) -> tuple[list[str], list[str]]:
    """What is false, and the sentences that no check reads."""
    false, unchecked = facts.falsehoods(), []
    for text in [facts.timeline["answer"], *(period["reason"] for period in facts.timeline["periods"])]:
        wrong, unread = sentences.check(facts, text)
        false += wrong
        unchecked += unread
    return list(dict.fromkeys(false)), list(dict.fromkeys(unchecked))


def main() -> int:
    tally: Counter[str] = Counter()
    for path in map(Path, sys.argv[2:]):
        incident = Incident(path)
        facts = Facts(incident, tell(sys.argv[1], incident))
        false, unchecked = judge(facts)
        unnamed = [fault for fault in incident.faults if not facts.names(fault)]
        tally.update(timelines=1, false=int(bool(false)), unchecked=int(bool(unchecked)), faults=len(incident.faults),
                     unnamed=len(unnamed))
        for line in [*(f"FALSE: {one}" for one in false), *(f"unchecked: {one}" for one in unchecked),
                     *(f"not named: {one.kind} of {' to '.join(one.members)} at {one.begin:.1f}" for one in unnamed)]:
            print(f"{path.name}: {line}")
    print(f"{tally['false']} of {tally['timelines']} timelines are false, and {tally['unchecked']} have an unchecked sentence; "
          f"they name {tally['faults'] - tally['unnamed']} of {tally['faults']} faults")
    by_chance = 3 * math.sqrt(0.2 * 0.8 * tally["faults"])  # three standard deviations
    is_vague = tally["unnamed"] > 0.2 * tally["faults"] + by_chance
    return int(tally["false"] > 0 or is_vague or 10 * tally["unchecked"] > tally["timelines"])


if __name__ == "__main__":
    sys.exit(main())
