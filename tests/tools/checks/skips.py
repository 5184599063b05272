"""skips.py [LIST] FOLDER: says in its last line how many tests were skipped, and why.

With LIST, it fails if a test was skipped, wholly or in part, and LIST gives no reason.
FOLDER has ctest's results.xml and Criterion's *.tap. A script that leaves out a part of its checks
prints a line that begins with "skipped:".
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree


class Skip(NamedTuple):
    test: str
    is_whole: bool
    reasons: list[str]


def skipped(folder: Path) -> Iterator[Skip]:
    for test in ElementTree.parse(folder / "results.xml").iter("testcase"):
        output = test.findtext("system-out", "")
        reasons = re.findall(r"^skipped: *(.*)", output, re.M)
        reasons += re.findall(r"^ℹ (skipped [1-9].*)", output, re.M)  # of node --test
        is_whole = test.get("status") in ("notrun", "disabled")
        if is_whole or reasons:
            name = test.attrib["name"]
            yield Skip(name, is_whole, reasons or [f"{name} gives no reason"])
    for report in sorted(folder.glob("*.tap")):
        text = report.read_text(errors="replace")
        for name, said in re.findall(r"^ok - (\S+).*# SKIP *(.*)", text, re.M):
            yield Skip(name, False, [said])


def all_allowed(skips: list[Skip], allowed: Path) -> bool:
    reasons = dict(re.findall(r"^([^#\s]+): +(\S.*)", allowed.read_text(), re.M))
    for name, _, said in skips:
        if name in reasons:
            print(f"{name} may be skipped: {reasons[name]}")
        else:
            print(f"{name} was skipped, but {allowed} gives no reason: {'; '.join(said)}")
    return all(skip.test in reasons for skip in skips)


def summary(skips: list[Skip]) -> str:
    if not skips:
        return "Skipped tests: none."
    suffix = " is not installed"
    reasons = sorted({reason for skip in skips for reason in skip.reasons})
    tools = [reason.removesuffix(suffix) for reason in reasons if reason.endswith(suffix)]
    others = [reason for reason in reasons if not reason.endswith(suffix)]
    whole = sum(skip.is_whole for skip in skips)
    line = f"Skipped tests: {whole}, and parts of {len(skips) - whole}."
    if tools:
        line += f" Not installed: {', '.join(tools)}."
    if others:
        line += f" {'Other reasons' if tools else 'Reasons'}: {'; '.join(others)}."
    return line


def main(paths: list[Path]) -> int:
    skips = list(skipped(paths[-1]))
    passes = len(paths) == 1 or all_allowed(skips, paths[0])
    print(summary(skips))
    return 0 if passes else 1


if __name__ == "__main__":
    sys.exit(main([Path(word) for word in sys.argv[1:]]))
