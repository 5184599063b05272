"""How the comparisons write their results. results/accuracy.md links to the tables, and quotes the figures."""
import csv
from pathlib import Path

Row = dict[str, object]


def write_table(file: Path, rows: list[Row]) -> None:
    with file.open("w", encoding="utf8", newline="") as lines:
        writer = csv.DictWriter(lines, list(rows[0]), lineterminator="\n")
        writer.writeheader()
        writer.writerows(rows)


def write_figures(folder: Path, phrases: list[str]) -> None:
    """tests/compatibility/cluster/real.py fails unless results/accuracy.md has each of these phrases."""
    (folder / "figures.txt").write_text("".join(phrase + "\n" for phrase in phrases), encoding="utf8")


def yes_or_no(condition: bool) -> str:
    return "yes" if condition else "no"
