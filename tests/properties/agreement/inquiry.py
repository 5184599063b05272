"""Runs the commands about one cluster, and collects their disagreements."""
import json
import shlex
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from clusters import Cluster

FILE = "cluster.yaml"


class Refused(Exception):
    """A command gave no answer."""


@dataclass
class Answer:
    command: str
    text: str
    errors: str

    @property
    def data(self) -> Any:
        return json.loads(self.text)

    def harms(self) -> dict[str, Any]:
        """By their names, the worst first."""
        return {harm["harm"]: {key: value for key, value in harm.items() if key != "variant"}
                for harm in self.data["harms"]}


@dataclass
class Inquiry:
    program: str
    folder: Path
    cluster: Cluster
    problems: dict[str, str] = field(default_factory=dict)  # the first one of each rule
    checked: set[str] = field(default_factory=set)  # the rules that had something to check
    answers: dict[tuple[str, ...], Answer] = field(default_factory=dict)

    def ask(self, *words: str) -> Answer:
        if words not in self.answers:
            done = subprocess.run([self.program, *words], cwd=self.folder, capture_output=True, encoding="utf-8")
            command = shlex.join(["conclave", *words])
            if done.returncode not in (0, 1) or not done.stdout:
                raise Refused(f"status {done.returncode}, and no answer: {done.stderr.strip()}\n    {command}")
            self.answers[words] = Answer(command, done.stdout, done.stderr)
        return self.answers[words]

    def json(self, command: str, *options: str) -> Answer:
        return self.ask(command, FILE, *options, "--json")

    def expect(self, rule: str, holds: bool, found: str, *answers: Answer) -> None:
        self.checked.add(rule)
        if not holds:
            self.problems.setdefault(rule, "\n    ".join([f"{rule}, but {found}", *(a.command for a in answers)]))
