"""What the tests of this folder share: the algorithms of a program, runs and their traces, and the command line."""
import argparse
import json
import re
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

Json = dict[str, Any]
MS = 1_000_000  # results and traces are in nanoseconds
TRACE_LINE = re.compile(r"^(\d+)\.(\d{9}) #\d+ (?:<#\d+ )?(\S+) (.*)", re.MULTILINE)


class Event(NamedTuple):
    at: int
    node: str
    text: str


@dataclass(frozen=True)
class Algorithm:
    name: str
    failover: float  # seconds after a crash, with the default options; it sets the scale of all times
    needs_quorum: bool


@dataclass(frozen=True)
class Program:
    path: str

    def ask(self, *arguments: str, scenario: Json | None = None) -> Json:
        """A scenario goes to standard input. JSON is YAML, too."""
        done = subprocess.run([self.path, *arguments, "--json"], input=json.dumps(scenario), text=True,
                              capture_output=True, check=False)
        if done.returncode not in (0, 1):
            raise SystemExit(f"conclave {' '.join(arguments)}: {done.stderr}{json.dumps(scenario)}")
        answer: Json = json.loads(done.stdout)
        return answer

    def accepts(self, scenario: Json) -> bool:
        done = subprocess.run([self.path, "check", "-"], input=json.dumps(scenario), text=True, capture_output=True,
                              check=False)
        if done.returncode not in (0, 2):
            raise SystemExit(f"conclave check: {done.stderr}{json.dumps(scenario)}")
        return done.returncode == 0

    def run(self, scenario: Json) -> Json:
        return self.ask("run", "-", scenario=scenario)

    def run_with_trace(self, scenario: Json) -> tuple[Json, list[Event]]:
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder) / "trace"
            result = self.ask("run", "-", "--trace", str(path), scenario=scenario)
            lines = TRACE_LINE.findall(path.read_text(encoding="utf-8"))
        return result, [Event(int(seconds + fraction), node, text) for seconds, fraction, node, text in lines]

    def algorithms(self) -> list[Algorithm]:
        """Those that have a failover."""
        return [Algorithm(a["name"], max(a.get("failover_s") or 1, 0.3),
                          self.ask("describe", a["name"])["natural_guard"] == "quorum")
                for a in self.ask("list", "algorithms")["algorithms"]
                if "origin" in a and not a["holds_one_election"]]  # without an origin, it is not built in


def time(seconds: float) -> str:
    return f"{round(seconds * 1000)}ms"


def seed_range(text: str) -> range:
    first, last = text.split("..")
    return range(int(first), int(last) + 1)


def command_line(about: str | None) -> tuple[Program, range]:
    parser = argparse.ArgumentParser(description=about)
    parser.add_argument("program", help="any release of conclave")
    parser.add_argument("seeds", type=seed_range, help="FIRST..LAST")
    asked = parser.parse_args()
    return Program(str(Path(asked.program).resolve())), asked.seeds
