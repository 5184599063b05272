"""Starts Conclave with limits, and remembers its answers."""
import hashlib
import json
import subprocess
import tempfile
import threading
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

FILE = "cluster.yaml"
MEMORY_KB_MAX = 2_000_000
RUN_SECONDS_MAX = 60


def as_options(settings: Sequence[tuple[str, str]]) -> list[str]:
    return [word for key, value in settings for word in ("--set", f"{key}={value}")]


class Program:
    """`run` and `review` return the parts of the JSON that the test needs, or else {"error": TEXT}."""

    def __init__(self, path: Path, folder: Path) -> None:
        self.path = path
        self.folder = folder
        self.digest = hashlib.sha256(path.read_bytes()).hexdigest()
        self.locks: dict[str, threading.Lock] = {}

    def ask(self, *words: str) -> Any:
        return json.loads(subprocess.check_output([str(self.path), *words, "--json"]))

    def run(self, scenario: str, options: Sequence[str]) -> Any:
        def simulate() -> Any:
            status, answer = self._start(scenario, ["run", FILE, *options], RUN_SECONDS_MAX)
            if "error" in answer:
                if status != 2:
                    raise RuntimeError(f"run {list(options)}: {answer['error']}\n{scenario}")
                return answer
            return {"finished": answer["outcome"] != "event_limit", "harms": answer["harms"],
                    "start": min((leadership["begin_ns"] / 1e9 for leadership in answer["leaderships"]), default=None)}

        return self.once(["run", self.digest, scenario, *options], simulate)

    def review(self, scenario: str, seconds_max: int, changes: Sequence[tuple[str, str]] = ()) -> Any:
        def examine() -> Any:
            _, answer = self._start(scenario, ["review", FILE, "--jobs", "1", *as_options(changes)], seconds_max)
            if "error" in answer:
                return answer
            return {"verdict": answer["verdicts"][0]["verdict"], "headline": answer["verdicts"][0]["headline"],
                    "findings": answer["findings"],
                    "changes": [{"optional": change["optional"], "tried": change.get("tried", True), "remains": change.get("remains", []),
                                 "settings": [[setting["key"], setting["value"]] for setting in change["settings"]]}
                                for change in answer["changes"]]}

        return self.once(["review", self.digest, scenario, *as_options(changes)], examine)

    def _start(self, scenario: str, words: list[str], seconds_max: int) -> tuple[int, Any]:
        limits = f'ulimit -c 0 && ulimit -t {seconds_max} && ulimit -v {MEMORY_KB_MAX} && exec "$@"'
        with tempfile.TemporaryDirectory() as work:
            (Path(work) / FILE).write_text(scenario, encoding="utf-8")
            done = subprocess.run(["sh", "-c", limits, "sh", str(self.path), *words, "--json"], cwd=work,
                                  capture_output=True, encoding="utf-8")
        if done.returncode in (0, 1) and done.stdout:
            return done.returncode, json.loads(done.stdout)
        if done.returncode < 0:
            return done.returncode, {"error": f"signal {-done.returncode} (the limit is {seconds_max} processor seconds)"}
        return done.returncode, {"error": f"status {done.returncode}: {' '.join(done.stderr.split())}"}

    def once(self, question: list[str], answer: Callable[[], Any]) -> Any:
        """Computes the answer, unless the folder has one for this question."""
        name = f"{question[0]}-{hashlib.sha256(json.dumps(question).encode()).hexdigest()[:32]}.json"
        file = self.folder / name
        with self.locks.setdefault(name, threading.Lock()):
            if not file.exists():
                text = json.dumps(answer())
                # Another process may read the folder meanwhile.
                with tempfile.NamedTemporaryFile("w", dir=self.folder, delete=False) as draft:
                    draft.write(text)
                Path(draft.name).replace(file)
            return json.loads(file.read_text())
