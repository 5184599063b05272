"""record.json has the latest result of each drill."""
import json
import os
from typing import Any

HERE = os.path.dirname(os.path.abspath(__file__))
RECORD = os.path.join(HERE, "record.json")


def read(file: str = RECORD) -> Any:
    with open(file, encoding="utf8") as text:
        return json.load(text)


def add(name: str, entry: dict[str, Any]) -> None:
    record = read()
    record[name] = entry
    with open(RECORD + ".new", "w", encoding="utf8") as file:
        file.write(json.dumps(record, indent=1, sort_keys=True) + "\n")
    os.replace(RECORD + ".new", RECORD)
