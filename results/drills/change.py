"""A change of `review --json`: its edits of the real cluster's files, its commands, and the restarts after it."""
import shlex
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import]

from drill import Step, Trial, eventually, others, require, stop

SYSTEMS = Path(__file__).resolve().parents[2] / "scenarios/systems"


class Remedy:
    def __init__(self, trial: Trial, key: str) -> None:
        """The instructions of the remedy in the system's file that sets this key."""
        remedies = yaml.safe_load((SYSTEMS / f"{trial.system}.yaml").read_text(encoding="utf8"))["remedies"]
        self.trial = trial
        self.how: str = next(remedy["how"] for remedy in remedies if key in remedy.get("set", {}))
        trial.has_begun = True

    def says(self, words: str) -> None:
        require(words in self.how, f"the remedy does not say: {words}")

    def quotes(self, code: str) -> str:
        self.says(f"`{code}`")
        self.trial.seen.add(code)
        return code


class Change:
    def __init__(self, trial: Trial, setting: str, *words: str) -> None:
        """The change of this setting that `review` proposes for these files and options."""
        self.trial = trial
        proposed = [(change, entry["value"]) for change in trial.review(*words)["changes"]
                    for entry in change["settings"] if entry["key"] == f"{trial.system}.{setting}"]
        if not proposed:
            raise OSError(f"conclave review proposes no change of {setting}")
        trial.has_begun = True
        self.steps: list[Any] = proposed[0][0]["steps"]
        self.value: str = proposed[0][1]

    def says(self, words: str) -> None:
        require(any(words in step["where"] for step in self.steps), f"the change does not say: {words}")

    def edit(self) -> None:
        edits = [edit for step in self.steps for edit in step["edits"]]
        require(edits, "the change has no edits")
        for edit in sorted(edits, key=lambda edit: edit["line"])[::-1]:
            print(edit, flush=True)
            with open(self.trial.cluster.path(edit["file"]), encoding="utf8") as file:
                lines, at = file.read().split("\n"), edit["line"] - 1
            if edit["action"] == "add":
                lines.insert(at, edit["text"])
            else:
                require(edit["old"] in lines[at], f"line {edit['line']} of {edit['file']} lacks `{edit['old']}`")
                lines[at] = lines[at].replace(edit["old"], edit["text"], 1)
            with open(self.trial.cluster.path(edit["file"]), "w", encoding="utf8") as file:
                file.write("\n".join(lines))

    def as_step(self, commands: list[str]) -> Step:
        return Step(self.trial, "", commands, [placeholder["name"] for step in self.steps for placeholder in step["placeholders"]])

    def commands(self) -> Step:
        return self.as_step([command for step in self.steps for command in step["commands"]])

    def run_in_mongosh(self, member: str) -> None:
        require(all(step["run_in"] == "mongosh" for step in self.steps), "the commands are not for mongosh")
        self.trial.do(f"mongosh {member} --eval " + shlex.quote("\n".join(self.commands().filled({}))))

    def wait_for(self) -> Step:
        return self.as_step([step["wait_for"] for step in self.steps if step["wait_for"]][:1])

    def restart_each(self, works: Callable[[str], object], start: Callable[[str], object] | None = None,
                     wait: Callable[[str], object] | None = None) -> None:
        """The leader comes last. While a member is down, another one must work. `wait` gets the member that has started last."""
        cluster = self.trial.cluster
        leader = cluster.wait_until_calm()
        if wait:
            wait(leader)
        for server in [*others(cluster, leader), leader]:
            stop(cluster, server)
            eventually(lambda: any(map(works, others(cluster, server))), f"the cluster works without {server}")
            (start or cluster.start)(server)
            if wait:
                wait(server)
            else:
                cluster.wait_until_calm()
        cluster.wait_until_calm()

    def has_effect(self, read: Callable[[str], object], expected: object = None, members: tuple[str, ...] = ()) -> None:
        """Each running member reports the new value."""
        expected = str(self.value if expected is None else expected)
        for member in members or self.trial.cluster.servers:
            eventually(lambda: str(read(member)) == expected, f"{member} has the value {expected}")
