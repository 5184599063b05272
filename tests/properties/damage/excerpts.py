"""excerpts.py CONCLAVE COUNT [--tune] FILE…: judges the answers for excerpts of the incidents that draw.py has stored.

An excerpt has 5 to 20 adjacent lines of one log, from around a fault. It depends only on its number. The script fails
if a timeline is false, or if a quote is not in its line. With --tune, it also tunes the scenario of each excerpt, without
and with the true configuration. It then fails if a recommendation lengthens the outages of the true scenario.
"""

import json
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import Any

from drawn import judge
from facts import NEAR, Facts, time_of
from incident import Incident, Leadership

SEEDS = 8
WORSE = 1.15  # times the true outages, and half a second more
# The system of each server file, and the configuration with which it ran.
SYSTEMS = {
    "real_etcd": ("etcd", {}, "etcd.yml", "name: a\ninitial-cluster: a=http://a:2380,b=http://b:2380,c=http://c:2380\n"),
    "real_sentinel": ("redis_sentinel", {"down-after-milliseconds": 5000, "failover-timeout": 10000}, "sentinel.conf",
                      "sentinel monitor primary 10.0.0.1 6379 2\nsentinel down-after-milliseconds primary 5000\n"
                      "sentinel failover-timeout primary 10000\n"),
    "real_zookeeper": ("zookeeper", {"tickTime": 2000, "initLimit": 10, "syncLimit": 5}, "zoo.cfg",
                       "tickTime=2000\ninitLimit=10\nsyncLimit=5\n"),
}
# These say only what an excerpt lacks.
ABOUT_THE_LINES = ("The logs name no", "The logs show no successor")


class ExcerptFacts(Facts):
    def find(self, leader: dict[str, Any]) -> Leadership | None:
        """The only line about a leader can be that about its replacement, long after its loss."""
        at = time_of(leader["at"]) + (NEAR if leader["exact"] else 0.001)
        begun = [role for role in self.incident.roles if role.member == leader["member"] and role.begin < at]
        return super().find(leader) if leader["exact"] or not begun else begun[-1]


def run(conclave: str, *arguments: str, text: str = "") -> str | None:
    """None if the command refuses its input."""
    done = subprocess.run([conclave, *arguments], input=text, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1, 2):
        sys.exit(f"conclave {' '.join(arguments)}: status {done.returncode}: {done.stderr}")
    return None if done.returncode == 2 else done.stdout


def split_logs(incident: Incident) -> dict[str, str]:
    return dict(re.findall(r"^==> (\w+)\.log <==\n(.*?)(?=^==> |\Z)", incident.logs, re.MULTILINE | re.DOTALL))


def with_ids(text: str) -> str:
    """ZooKeeper's ids become the names that the judge knows."""
    return re.sub(r"(myid=|channel to |for id |My id = +|n\.sid:)(\d)", r"\1n\2", text)


def cut(incident: Incident, chance: random.Random) -> str:
    logs = split_logs(incident)
    at = chance.choice(incident.faults).begin + chance.uniform(0, 2 * incident.detection)
    member = chance.choice(sorted(logs))
    lines = logs[member].splitlines(keepends=True)
    times = [(k, float(found[1])) for k, line in enumerate(lines) if (found := re.search(r"00:00:(\d\d)", line))]
    middle = min(times, key=lambda one: abs(one[1] - at))[0]
    count = chance.randint(5, 20)
    first = max(0, min(middle - chance.randrange(count), len(lines) - count))
    return f"==> {member}.log <==\n" + with_ids("".join(lines[first:first + count]))


def with_names(incident: Incident, text: str) -> str:
    """An excerpt seldom links a file, an address or an id to the name of its member."""
    for member, own in re.findall(r'^==> (\w+)\.log <==\n.*?"local-member-id":"(\w+)"', incident.logs, re.MULTILINE | re.DOTALL):
        text = text.replace(own, member)
    return re.sub(r"[Tt]he member in (\w+)\.log", r"\1", re.sub(r"10\.0\.0\.(\d):6379", r"n\1", text))


def wrong_quotes(timeline: dict[str, Any], excerpt: str) -> list[str]:
    lines = excerpt.splitlines()
    return [f"{quote['place']} is not {quote['text']}" for quote in timeline["quotes"]
            if not all(part in lines[int(quote["place"].split(":")[1]) - 1] for part in re.split(r"…|\*\*\*", quote["text"] or ""))]


def outages(conclave: str, scenario: str, settings: list[dict[str, str]]) -> float:
    """The mean time without a usable leader, with a client that writes."""
    options = [word for one in settings for word in ("--set", f"{one['key']}={one['value']}")]
    runs = [run(conclave, "run", "-", "--json", "--seed", str(seed), *options, text=scenario) for seed in range(1, SEEDS + 1)]
    return float(sum(harm["seconds"] for one in runs for harm in json.loads(one or "")["harms"]
                     if harm["harm"] in ("outage", "stays_down"))) / SEEDS


def tune(conclave: str, incident: Incident, excerpt: str, is_configured: bool) -> tuple[str, str | None]:
    """The ruling, and what is wrong with it."""
    algorithm = re.findall(r"algorithm: (\w+)", incident.truth["scenario"])[0]
    system, settings, name, configuration = SYSTEMS[algorithm]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, name).write_text(configuration, encoding="utf-8")
        options = ["--config", f"{folder}/{name}"] if is_configured else []
        if run(conclave, "logs", "--quiet", "-o", f"{folder}/s.yaml", *options, text=excerpt) is None:
            return "no scenario", None
        answer = json.loads(run(conclave, "tune", f"{folder}/s.yaml", "--json", "--jobs", "1") or "")
    if answer["ruling"] != "choose":
        return answer["ruling"], None
    true = incident.truth["scenario"].replace(f"algorithm: {algorithm}", f"system: {system}\n{system}: {json.dumps(settings)}")
    true = true.replace("duration: 60s", "duration: 180s\nworkload: {interval: 200ms}")
    change = answer["cures"][0]["settings"]
    before, after = outages(conclave, true, []), outages(conclave, true, change)
    return "choose", f"{change} makes {after:.1f} s of {before:.1f} s" if after > WORSE * before + 0.5 else None


def main() -> int:
    conclave, count, tunes = sys.argv[1], int(sys.argv[2]), "--tune" in sys.argv
    paths = sorted(Path(word) for word in sys.argv[3:] if word != "--tune")
    tally: Counter[str] = Counter()
    for number in range(1, count + 1):
        chance = random.Random(number)
        path = chance.choice(paths)
        incident = Incident(path)
        excerpt = cut(incident, chance)
        told = run(conclave, "logs", "--json", text=excerpt)
        if told is None:
            tally["refused"] += 1
            continue
        false, unchecked = judge(ExcerptFacts(incident, json.loads(with_names(incident, told))))
        false = [one for one in false if not one.lstrip('"').startswith(ABOUT_THE_LINES)] + wrong_quotes(json.loads(told), excerpt)
        tally.update({"false": bool(false), "unchecked": bool(unchecked), "with quotes": bool(json.loads(told)["quotes"])})
        for is_configured in (False, True) if tunes else ():
            ruling, wrong = tune(conclave, incident, excerpt, is_configured)
            tally.update({f"{'with' if is_configured else 'without'} --config: {ruling}": 1, "worse": int(wrong is not None)})
            false += [wrong] if wrong else []
        for line in [*(f"FALSE: {one}" for one in false), *(f"unchecked: {one}" for one in unchecked)]:
            print(f"excerpt {number} of {path.name}: {line}")
    print(f"{count} excerpts: " + ", ".join(f"{tally[key]} {key}" for key in sorted(tally)))
    return int(tally["false"] + tally["worse"] > 0)


if __name__ == "__main__":
    sys.exit(main())
