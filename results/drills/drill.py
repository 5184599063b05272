"""What all drills have in common: Conclave's steps, a shell for their commands, and a note of what has run."""
import json
import os
import re
import shlex
import subprocess
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any, TypeVar

import core
from core import Cluster, now

HERE = os.path.dirname(os.path.abspath(__file__))
CONCLAVE = os.path.abspath(os.environ.get("CONCLAVE") or os.path.join(HERE, "../../build/conclave"))
NO_DATA = "no data was written"
PATIENCE = 120.0  # seconds
OWN_NETWORK = "10.7.0.0/24"  # exists only in the namespace of a drill
Found = TypeVar("Found")


class Failed(Exception):
    """The cluster did not do what Conclave says."""


def require(condition: object, complaint: str) -> None:
    if not condition:
        raise Failed(complaint)


def eventually(find: Callable[[], Found | None], what: str) -> Found:
    end = now() + PATIENCE
    while not (found := find()):
        require(now() < end, f"after {PATIENCE:.0f} s, still not: {what}")
        time.sleep(0.5)
    return found


def kill(cluster: Cluster, *servers: str) -> None:
    processes = [process for server in servers for process in cluster.family(server)]
    core.kill(processes)
    core.reap(processes)


def stop(cluster: Cluster, *servers: str) -> None:
    for server in servers:
        cluster.processes[server].terminate()
    for server in servers:
        cluster.wait_for_end(server, cluster.shutdown)


def others(cluster: Cluster, *servers: str) -> list[str]:
    return [server for server in cluster.servers if server not in servers]


def own_address(number: int, *ports: int) -> str:
    """Gives these ports to the machine with this number, and returns its address."""
    subprocess.run(f"ip route replace local {OWN_NETWORK} dev lo table local".split(), check=True)
    address = OWN_NETWORK.replace("0/24", str(number))
    core.HOSTS.update(dict.fromkeys(ports, address))
    return address


def bring_up(cluster: Cluster) -> None:
    cluster.prepare()
    for server in cluster.servers:
        cluster.start(server)


@dataclass
class Trial:
    """One run of a drill."""
    system: str
    cluster: Any
    variables: dict[str, str] = field(default_factory=dict)  # for the commands: addresses and passwords
    machine: list[str] = field(default_factory=list)  # the words that run a command on one of the cluster's machines
    ran: set[str] = field(default_factory=set)  # Conclave's commands, with their placeholders
    seen: set[str] = field(default_factory=set)  # messages that Conclave quotes
    settings: set[str] = field(default_factory=set)  # those of `depends_on` that Conclave has found in the files
    data: str = NO_DATA  # what has remained
    has_begun: bool = False  # whether the cluster was healthy, and Conclave has answered

    def shell(self, command: str) -> tuple[int, str]:
        try:
            done = subprocess.run([*self.machine, "bash", "-c", command], cwd=self.cluster.folder, text=True, check=False,
                                  env={**os.environ, "HOME": self.cluster.folder, **self.variables}, timeout=PATIENCE,
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        except subprocess.TimeoutExpired as error:
            raise Failed(f"`{command}` did not end") from error
        print(f"$ {command}\n{done.stdout[-2000:]}", flush=True)
        return done.returncode, done.stdout

    def do(self, command: str) -> str:
        """Runs a command that must succeed."""
        status, output = self.shell(command)
        require(status == 0, f"`{command}` failed: {output.strip()[-300:]}")
        return output

    def hint(self, command: str, **values: object) -> str:
        """Runs a command that the system's file names outside of the steps, for example in a note of `import`."""
        return Step(self, "", [command], [f"<{name}>" for name in values]).run(**values)

    def add_script(self, name: str, command: list[str]) -> None:
        """The scripts of Kafka and ZooKeeper only start a class, and Maven Central has only the classes."""
        os.chmod(self.cluster.write(name, f'#!/bin/sh\nexec {shlex.join(command)} "$@"\n'), 0o755)
        self.variables["PATH"] = f"{self.cluster.folder}:{os.environ['PATH']}"

    def review(self, *words: str) -> Any:
        done = subprocess.run([CONCLAVE, "review", *words, "--json"], cwd=self.cluster.folder, capture_output=True,
                              text=True, check=False)
        if done.returncode > 1:
            raise OSError(f"conclave review: {done.stderr}")
        return json.loads(done.stdout)

    def procedure(self, after: str, *settings: str) -> "Procedure":
        """The steps for an emergency, from a review of the cluster's own files. With the settings, `review` meets it."""
        answer = self.review(*self.cluster.files(), "--budget=1h", *(f"--set={setting}" for setting in settings))
        entries = [entry for entry in answer["recovery"] if entry["after"] == after]
        if not entries:
            raise OSError(f"conclave review has no steps for {after}; mistakes: {answer['mistakes']}")
        if not entries[0]["fits"]:
            raise OSError(f"conclave review has only words for this cluster; change `depends_on` of {after}")
        self.settings = {setting["name"] for setting in entries[0]["depends_on"] if setting["set"]}
        self.has_begun = True
        return Procedure(self, entries[0])


class Step:
    def __init__(self, trial: Trial, say: str, commands: list[str], placeholders: list[str]) -> None:
        self.trial, self.say, self.commands, self.placeholders = trial, say, commands, placeholders

    def filled(self, values: dict[str, object]) -> list[str]:
        def fill(match: re.Match[str]) -> str:
            require(match[0] in self.placeholders and match[1] in values, f"nothing to fill into {match[0]}")
            return str(values[match[1]])
        require(self.commands, f"this step has no command: {self.say}")
        self.trial.ran.update(self.commands)
        return [re.sub(r"<([A-Z_]+)>", fill, command) for command in self.commands]

    def run(self, **values: object) -> str:
        """The commands must succeed. Returns what they have printed."""
        return "".join(map(self.trial.do, self.filled(values)))

    def attempt(self, **values: object) -> tuple[int, str]:
        """The commands may fail."""
        results = list(map(self.trial.shell, self.filled(values)))
        return max(status for status, _ in results), "".join(output for _, output in results)

    def until(self, is_done: Callable[[str], object], what: str, **values: object) -> None:
        eventually(lambda: is_done(self.attempt(**values)[1]), what)

    def quotes(self, message: str) -> None:
        require(f"`{message}`" in self.say, f"the step does not quote `{message}`: {self.say}")
        self.trial.seen.add(message)

    def shows(self, message: str, **values: object) -> None:
        """Repeats the commands until they print a message that the step quotes."""
        self.quotes(message)
        self.until(lambda output: message in output, f"the command shows `{message}`", **values)

    def logged(self, message: str, servers: Iterable[str], since: int) -> None:
        self.quotes(message)
        require(self.trial.cluster.log.wait_for("(?i)" + re.escape(message), since, set(servers), PATIENCE),
                f"nobody logs `{message}`")


class Procedure:
    def __init__(self, trial: Trial, entry: Any) -> None:
        names = [placeholder["name"] for placeholder in entry["placeholders"]]
        self.sign, *self.left = (Step(trial, step["say"], step["commands"], names) for step in [entry["sign"], *entry["steps"]])

    def step(self, words: str) -> Step:
        """Goes on to the next step that has these words. So a drill fails if the order of the steps changes."""
        while self.left:
            if words in (step := self.left.pop(0)).say:
                return step
        raise Failed(f"no further step says: {words}")


@dataclass
class Drill:
    system: str
    after: str  # the emergency, or "rollout"
    case: str
    driver: Callable[[], Cluster]
    act: Callable[[Trial, Any], None]

    @property
    def name(self) -> str:
        return f"{self.system}/{self.act.__name__}"


DRILLS: list[Drill] = []
Act = TypeVar("Act", bound=Callable[[Trial, Any], None])


def drill(system: str, after: str, case: str, driver: Callable[[], Cluster]) -> Callable[[Act], Act]:
    """Registers a function, which gets a trial and its healthy cluster."""
    def register(act: Act) -> Act:
        DRILLS.append(Drill(system, after, case, driver, act))
        return act
    return register
