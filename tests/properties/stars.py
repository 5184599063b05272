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
LINES = {"*": r"^\*\*Best of those that pass: (.*)\.\*\*", "!": r"^- \*\*Split brain:\*\* (.*)"}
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
            cells.append(Cell(rival.split("=")[-1], (block, condition), value, re.sub(r"[^*!~x]", "", text)))
    return cells


def check_stars(cells: list[Cell], is_more_better: bool, are_timeouts: bool, unguarded: set[str]) -> None:
    sign = -1 if is_more_better else 1
    unsafe = {cell.rival for cell in cells if "!" in cell.signs}
    for star in (cell for cell in cells if "*" in cell.signs):
        assert star.rival not in unsafe and "x" not in star.signs, f"{star} does not pass"
        if are_timeouts:
            assert not unsafe and "~" not in star.signs, f"{star} has no margin"
            continue
        for other in cells:
            if other.condition == star.condition and other.rival not in unsafe | unguarded and not other.signs:
                assert not sign * other.value <= sign * star.value, f"{other} is as good as {star}"


def cells_named(entry: str, cells: list[Cell]) -> list[Cell]:
    """The cells of an entry such as "raft and bully with faults.0.for=10s and 0% to 30% loss"."""
    words = re.findall(r"[\w.%]+", entry)
    named = [cell for cell in cells if cell.rival in words]
    for factor in range(2):
        labels = list(dict.fromkeys(cell.condition[factor] for cell in cells))
        values = [label.split("=")[-1].split()[0] for label in labels]
        places = [i for i, value in enumerate(values) if value in words]
        if places and f"{values[places[0]]} to " in entry:
            places = list(range(places[0], places[-1] + 1))
        named = [cell for cell in named if not places or labels.index(cell.condition[factor]) in places]
    return named


def check_headline(headline: str, cells: list[Cell]) -> None:
    for sign, pattern in LINES.items():
        marked = [cell for cell in cells if sign in cell.signs]
        line = re.search(pattern, headline, re.MULTILINE)
        covered = []
        for entry in line[1].split("; ") if line and line[1] != "none" else []:
            named = cells_named(entry, cells)
            share = sum(cell in marked for cell in named) / len(named)
            gaps = re.search("in (most|some) cases", entry)
            expected = None if share == 1 else "most" if share > 0.5 else "some"
            assert share > 0 and (gaps and gaps[1]) == expected, f"{entry}: {share} of these cells have {sign}"
            covered += named
        assert all(cell in covered for cell in marked), f"the lines omit a cell with {sign}"


def check_sweep(conclave: str, seed: int) -> str:
    """Returns the signs of the first table."""
    draw = random.Random(seed)
    rivals, condition, metrics = RIVALS[seed % len(RIVALS)], draw.choice(CONDITIONS), draw.choice(METRICS)
    are_rivals_columns = draw.random() < 0.5
    series, x = (rivals, condition) if are_rivals_columns else (condition, rivals)
    factors = [f"--vary={factor}" for factor in (rivals, condition, "faults.0.for=10s,20s")]
    if seed % 2 == 1:  # with fencing, the lease competes with Raft
        factors.append("--set=workload.guard=fencing")
    subprocess.run([conclave, "sweep", "crash.yaml", *factors, "--runs=25", f"--db={seed}.db", "--quiet"], check=True)
    view = [f"--series={series.split('=')[0]}", f"--x={x.split('=')[0]}", *(f"--metric={name}" for name in metrics)]
    text = subprocess.check_output([conclave, "compare", f"{seed}.db", "--format=markdown", *view], text=True)
    headline, *paragraphs = text.replace("\\", "").split("\n\n")
    if paragraphs[0].startswith("- "):
        headline += "\n" + paragraphs.pop(0)
    are_timeouts = rivals.startswith("failure_timeout")
    unguarded = set(" ".join(re.findall(r"^- (.*) (?:is|are) not safe by design", headline, re.MULTILINE)).split())
    titles, tables = paragraphs[::2], paragraphs[1::2][:max(len(metrics), 1)]
    print(f"seed {seed}", headline, *tables, sep="\n")
    for title, table in zip(titles, tables):
        check_stars(cells_of(table, are_rivals_columns), title.startswith("Availability"), are_timeouts, unguarded)
    first = cells_of(tables[0], are_rivals_columns)
    if not are_timeouts:  # the lines name ranges of timeouts
        check_headline(headline, first)
    return "".join(cell.signs for cell in first)


seen = Counter("".join(check_sweep(sys.argv[1], seed) for seed in range(int(sys.argv[2]))))
assert set("*!~") <= set(seen), f"the sweeps had only the marks {seen}"
print(seen)
