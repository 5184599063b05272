"""stars.py CONCLAVE CASES: checks the stars and the headline of drawn sweeps, from the printed table alone."""
import random
import re
import subprocess
import sys
from collections import Counter
from dataclasses import dataclass

RIVALS = ["algorithm=raft,bully,lease", "raft.pre_vote=false,true", "failure_timeout=300ms,1s,2s,4s"]
CONDITIONS = ["network.loss=0%,10%,30%", "network.loss=0%,20%", "network.latency=1ms,80ms"]
METRICS: list[list[str]] = [[], ["downtime.total", "messages_per_reelection"], ["availability", "leader_changes"]]
HEADLINE_WORDS = {"*": "Clearly", "!": "Split brain", "~": "Storms", "^": "Stays down"}
UNITS = {"us": 1e-6, "ms": 1e-3, "min": 60}


@dataclass
class Cell:
    rival: str
    condition: tuple[str, ...]
    value: float
    signs: str


def cells_of(table: str, are_rivals_columns: bool) -> list[Cell]:
    """Each row of the Markdown table has two labels, which are empty if the row above has the same."""
    heading, _, *rows = ([text.strip() for text in line.strip("|").split("|")] for line in table.splitlines())
    cells = []
    block = label = ""
    for row in rows:
        block, label = row[0] or block, row[1] or label
        for column, text in zip(heading[2:], row[2:]):
            number = re.match(r"(?:≥ )?([\d.]+) ?(\w*)", text)
            value = float(number[1]) * UNITS.get(number[2], 1) if number else float("nan")
            rival, condition = (column, label) if are_rivals_columns else (label, column)
            cells.append(Cell(rival.split("=")[-1], (block, condition), value, re.sub(r"[^*!~^]", "", text)))
    return cells


def check_stars(cells: list[Cell], is_more_better: bool) -> None:
    sign = -1 if is_more_better else 1
    for star in (cell for cell in cells if "*" in cell.signs):
        assert "!" not in star.signs, f"{star} has split brain"
        for other in cells:
            if other is not star and other.condition == star.condition and "!" not in other.signs:
                assert not sign * other.value <= sign * star.value, f"{other} is as good as {star}"
                assert set(star.signs) - set(other.signs) == {"*"}, f"{star} has a problem that {other} lacks"


def check_headline(headline: str, cells: list[Cell]) -> None:
    for sign, words in HEADLINE_WORDS.items():
        sentence = "".join(part for part in headline.split(". ") if part.startswith(words))
        said = {name: int(count) for name, count in re.findall(r"(\w+) in (\d+)", sentence)}
        marked = Counter(cell.rival for cell in cells if sign in cell.signs)
        assert said == marked, f"the headline counts {said} for {sign}, and the table has {marked}"


def check_sweep(conclave: str, seed: int) -> str:
    """Returns the signs of the first table."""
    draw = random.Random(seed)
    rivals, condition, metrics = RIVALS[seed % len(RIVALS)], draw.choice(CONDITIONS), draw.choice(METRICS)
    are_rivals_columns = draw.random() < 0.5
    series, x = (rivals, condition) if are_rivals_columns else (condition, rivals)
    factors = [f"--vary={factor}" for factor in (rivals, condition, "faults.0.for=10s,20s")]
    subprocess.run([conclave, "sweep", "crash.yaml", *factors, "--runs=25", f"--db={seed}.db", "--quiet"], check=True)
    view = [f"--series={series.split('=')[0]}", f"--x={x.split('=')[0]}", *(f"--metric={name}" for name in metrics)]
    text = subprocess.check_output([conclave, "compare", f"{seed}.db", "--format=markdown", *view], text=True)
    headline, *paragraphs = text.replace("\\", "").split("\n\n")
    titles, tables = paragraphs[::2], paragraphs[1::2][:max(len(metrics), 1)]
    print(f"seed {seed}", headline, *tables, sep="\n")
    for title, table in zip(titles, tables):
        check_stars(cells_of(table, are_rivals_columns), title.startswith("Availability"))
    first = cells_of(tables[0], are_rivals_columns)
    check_headline(headline.strip("*"), first)
    return "".join(cell.signs for cell in first)


seen = Counter("".join(check_sweep(sys.argv[1], seed) for seed in range(int(sys.argv[2]))))
assert set("*!~") <= set(seen), f"the sweeps had only the marks {seen}"
print(seen)
