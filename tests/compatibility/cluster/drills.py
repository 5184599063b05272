"""drills.py: the systems' files have only commands that a drill has run on a real cluster. See results/drills."""
import re
import sys
import unittest
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).parents[3]
sys.path.insert(0, str(ROOT / "results/drills"))
import record  # noqa: E402

RECORD = record.read()
FILES = {path.stem: yaml.safe_load(path.read_text(encoding="utf8"))
         for path in (ROOT / "scenarios/systems").glob("*.yaml") if "." not in path.stem}
# Code with a space or a parenthesis counts as a command, unless it is an option, a message that a drill saw, or one of these.
NAMES_AND_LINES = {"helm template", "server = true", "server { enabled = true }", 'storage "raft"', "sentinel monitor",
                   "cluster.overrides: {n3: {patroni.nofailover: true}}"}


def texts(value: Any) -> Iterator[str]:
    if isinstance(value, dict):
        value = list(value.values())
    if isinstance(value, list):
        for part in value:
            yield from texts(part)
    else:
        yield str(value)


def steps(entry: Any) -> list[Any]:
    """The sign comes first."""
    found = [entry["recognise"], *(entry["do"] if isinstance(entry["do"], list) else [entry["do"]])]
    return [step if isinstance(step, dict) else {"say": step} for step in found]


def with_commands() -> Iterator[tuple[str, Any]]:
    return ((system, entry) for system, file in FILES.items() for entry in file.get("recovery", [])
            if any("run" in step for step in steps(entry)))


def passed(system: str, after: str | None = None) -> list[Any]:
    return [drill for name, drill in RECORD.items()
            if name.startswith(system + "/") and after in (None, drill["after"]) and not drill["failure"]]


def noted(drills: list[Any], key: str) -> set[str]:
    return {text for drill in drills for text in drill[key]}


def commands_of_changes(file: Any) -> Iterator[str]:
    """With formulas and placeholders."""
    change = file.get("change", {})
    if "wait_for" in change:
        yield change["wait_for"]
    if "run_in" in change:
        parts = [change[key] for key in ("begin", "each", "end") if key in change]
        yield from [" ".join(parts)] if change.get("one_line") else parts
        yield from (remedy["paste"] for remedy in file["remedies"] if remedy.get("paste", "").startswith(change["begin"]))


def without_a_drill(system: str, file: Any) -> list[str]:
    found = [command for entry in file.get("recovery", []) for step in steps(entry) for command in step.get("run", [])
             if command not in noted(passed(system, entry["after"]), "ran")]
    for command in commands_of_changes(file):
        pattern = ".+".join(map(re.escape, re.split(r"\{.*?\}|<[A-Z_]+>", command)))
        if not any(re.fullmatch(pattern, ran) for ran in noted(passed(system, "rollout"), "ran")):
            found.append(command)
    known = noted(passed(system), "ran") | noted(passed(system), "seen") | NAMES_AND_LINES
    return found + [code for text in texts(file) for code in re.findall("`([^`]*)`", text)
                    if re.search("[ (]", code) and not code.startswith("--") and code not in known]


class Systems(unittest.TestCase):
    def test_have_no_command_without_a_drill(self) -> None:
        for system, file in FILES.items():
            self.assertEqual(without_a_drill(system, file), [], f"{system}: use words, or run ./bootstrap drills --record")

    def test_a_new_or_changed_command_would_be_found(self) -> None:
        etcd = FILES["etcd"]
        changed = steps(etcd["recovery"][0])[0]["run"][0] + " --cluster"
        for command, more in ((changed, {"recovery": [{"after": "lost_quorum", "recognise": "", "do": {"run": [changed]}}]}),
                              ("etcdctl defrag", {"covers": "run `etcdctl defrag`"}),
                              ("rs.status()", {"covers": "see `rs.status()`"}),
                              ("etcdctl check", {"change": {"wait_for": "etcdctl check"}}),
                              ("etcdctl set {name}", {"change": {"run_in": "shell", "begin": "etcdctl set {name}"}})):
            self.assertEqual(without_a_drill("etcd", {**etcd, **more}), [command])

    def test_name_the_version_of_each_drill_and_no_other(self) -> None:
        for system, file in FILES.items():
            for entry in file.get("recovery", []):
                versions = {drill["version"] for drill in passed(system, entry["after"])}
                self.assertEqual(versions or {None}, {entry.get("tried_with")}, f"{system}, {entry['after']}")

    def test_have_commands_only_for_the_versions_of_their_drills(self) -> None:
        for system, entry in with_commands():
            place, tried = f"{system}, {entry['after']}", entry["tried_versions"]
            programs = [re.findall(r"(\S+) (\d+\.\d+)", drill["version"]) for drill in passed(system, entry["after"])]
            self.assertEqual(set(tried[system].split()), {found[0][1] for found in programs}, place)
            if entry["after"] == "no_store":
                self.assertEqual(set(tried["etcd"].split()), {dict(found)["etcd"] for found in programs}, place)

    def test_call_a_setting_tried_only_if_a_drill_had_it(self) -> None:
        for system, entry in with_commands():
            had = {name for drill in passed(system, entry["after"]) for name in drill.get("settings", [])}
            self.assertEqual(set(entry["depends_on"].get("tried", [])), had, f"{system}, {entry['after']}")

    def test_explain_each_setting_on_which_steps_depend(self) -> None:
        for system, file in FILES.items():
            used = {name for entry in file.get("recovery", []) for name in texts(entry.get("depends_on", []))}
            self.assertEqual(used, {name for name, rule in file.get("recovery_settings", {}).items() if rule["does"]}, system)

    def test_have_words_that_need_no_command(self) -> None:
        for system, entry in with_commands():
            for step in steps(entry):
                self.assertNotRegex(step.get("words", step["say"]), "(?i)th(is|e) command|this list|above\\b(?! 0)|flags", system)

    def test_explain_each_placeholder(self) -> None:
        for system, file in FILES.items():
            used = {name for text in texts(file) for name in re.findall(r"<([A-Z_]+)>", text)}
            self.assertEqual(used, set(file.get("placeholders", {})), system)

    def test_begin_with_a_step_that_needs_no_warning(self) -> None:
        for system, file in FILES.items():
            for entry in file.get("recovery", []):
                self.assertNotIn("warning", steps(entry)[1], f"{system}, {entry['after']}")

    def test_have_a_rollout(self) -> None:
        self.assertEqual([system for system in FILES if not passed(system, "rollout")], [])


class Record(unittest.TestCase):
    def test_has_only_drills_that_exist_and_have_passed(self) -> None:
        source = "".join(path.read_text(encoding="utf8") for path in (ROOT / "results/drills").glob("*_drills.py"))
        for name, drill in RECORD.items():
            self.assertIn(f"\ndef {name.split('/')[1]}(", source)
            self.assertEqual(drill["failure"], "", name)

    def test_can_be_made_again_because_the_drills_find_their_steps(self) -> None:
        said = "\n".join(text for file in FILES.values() for text in texts([file.get("recovery", []), file["change"], file["remedies"]]))
        for path in (ROOT / "results/drills").glob("*_drills.py"):
            sought = re.findall(r'\.(?:step|says)\("([^"]+)"', path.read_text(encoding="utf8"))
            self.assertEqual([words for words in sought if words not in said], [], path.name)

    def test_is_on_the_page(self) -> None:
        rollouts = sum(entry["after"] == "rollout" for entry in RECORD.values())
        self.assertEqual([name for name, entry in RECORD.items() if entry["failure"]], [])
        self.assertIn(f"All {len(RECORD) - rollouts} recovery drills and {rollouts} rollout drills have passed",
                      (ROOT / "results/accuracy.md").read_text(encoding="utf8"))


if __name__ == "__main__":
    unittest.main()
