"""record.json has the latest result of each drill. The tables of README.md come from it."""
import json
import os
import re
from typing import Any

HERE = os.path.dirname(os.path.abspath(__file__))
RECORD, PAGE = os.path.join(HERE, "record.json"), os.path.join(HERE, "README.md")


def read(file: str = RECORD) -> Any:
    with open(file, encoding="utf8") as text:
        return json.load(text)


def configuration(entry: dict[str, Any]) -> str:
    return ", ".join(filter(None, [entry.get("layout"), *(f"`{name}`" for name in entry.get("settings", []))])) or "–"


def checked(data: str) -> str:
    """The page says once what each drill checks about its keys."""
    return re.sub(r"exactly the (\d+) keys, not the 10 deleted ones; a new write", r"\1 keys", data)


def table(record: dict[str, Any], of_rollouts: bool) -> str:
    rows = [f"| {name.split('/')[0]} | {entry['case']} | {configuration(entry)} | {entry['version']} | "
            f"{'**failed**' if entry['failure'] else checked(entry['data'])} |\n"
            for name, entry in sorted(record.items()) if (entry["after"] == "rollout") == of_rollouts]
    return (f"| system | {'change' if of_rollouts else 'failure'} | configuration | program | "
            "checked afterwards |\n" + "| --- " * 5 + "|\n" + "".join(rows))


def with_tables(page: str, record: dict[str, Any]) -> str:
    return re.sub(r"(?m)^\| system \| (change|failure) \|.*\n(\|.*\n)*", lambda old: table(record, old[1] == "change"), page)


def add(name: str, entry: dict[str, Any]) -> None:
    record = read()
    record[name] = entry
    with open(PAGE, encoding="utf8") as page:
        texts = {PAGE: with_tables(page.read(), record), RECORD: json.dumps(record, indent=1, sort_keys=True) + "\n"}
    for path, text in texts.items():
        with open(path + ".new", "w", encoding="utf8") as file:
            file.write(text)
        os.replace(path + ".new", path)
