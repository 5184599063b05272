"""A headline word has the value of its metric, in every command that prints it for the same runs."""
import csv
import html
import math
import re
from collections.abc import Iterator
from typing import Any

from inquiry import FILE, Answer, Inquiry

RUNS = 3
UNITS = {"": 1, "%": 0.01, "ns": 1e-9, "µs": 1e-6, "us": 1e-6, "ms": 1e-3, "s": 1, "min": 60, "h": 3600}
FIGURE = r"(?<![\w.])(?:≥ )?(?P<number>none|\d+(?:\.\d+)?)(?: (?P<unit>%|(?:[nµum]?s|min|h)\b))?(?![\d/]|\.\d)"
CHANGES = r"(?:leader|primary|master|holder|controller|active node) changes?"

# For each metric: its heading in a table, and its phrases. # stands for the figure.
WORDS = {
    "downtime.total": ("downtime", r"downtime\t#", "# of downtime", r"downtime is [^,]{1,24} instead of #"),
    "downtime.max": ("longest outage", r"downtime\t[^;\t]*longest #", "longest outage took #"),
    "write_outage.total": ("(?:total )?write outage", r"\twrite outage #"),
    "write_outage.max": ("longest write outage", r"\twrite outage [^;\t]*longest #"),
    "availability": ("availability", "(?<![a-z] )(?<!_)availability #"),
    "leader_changes": (CHANGES, r"(?<!\d )" + CHANGES + r"\t#", "# " + CHANGES),
    "false_failovers": ("false failovers", "false failovers: #"),
    "failover_time.p50": ("failover (?:time )?p50", "failover (?:time )?p50 (?:is )?#"),
    "failover_time.p99": ("failover (?:time )?p99", "failover (?:time )?p99 (?:is )?#"),
    "storms": ("storms", r"\bstorms\t#"),
    "split_brain": ("split brain", r"split brain\t#", r"could commit for [^,\t]* in # periods"),
    "lost_writes": ("lost writes", r"lost writes\t#"),
}
PROBLEMS = ("storms", "split_brain", "lost_writes")  # commands also count the runs that have them


# ---- The values, from the JSON of single runs ----

def failovers_of(run: Any) -> list[float] | None:
    """None if the run ends in an outage: the rows do not show when that failover began."""
    if run["outages"][-1]["end_ns"] == run["duration_ns"] or any(e["outcome"] == "open" for e in run["elections"]):
        return None
    won = [e for e in run["elections"] if e["outcome"] == "won" and e["vacant_ns"] is not None]
    times = [(e["decided_ns"] - e["vacant_ns"]) / 1e9 for e in won]
    mean = run["metrics"]["failover_time.mean"]
    # A healthy leader that gives up leaves a vacancy, but no failover time.
    forced = [time for time, e in zip(times, won) if e["trigger"] != "timeout"]
    if mean is None:
        return forced
    for samples in times, forced:
        if samples and math.isclose(mean, sum(samples) / len(samples)):
            return samples
    # A failover can be open without an outage: a killed master of keepalived keeps its address. No row shows it, so its
    # length comes from the mean. It must have begun after the last win.
    vacant = mean * (len(times) + 1) - sum(times)
    last_win = max(e["decided_ns"] for e in run["elections"] if e["outcome"] == "won")
    return times + [vacant] if vacant < (run["duration_ns"] - last_win) / 1e9 - 1e-6 else times


def value_of(metric: str, runs: list[Any]) -> float | None:
    values = [run["metrics"][metric] for run in runs]
    if metric.endswith(".max"):
        return float(max(value or 0 for value in values))
    if ".p" not in metric or len(runs) == 1:
        return None if None in values else sum(values) / len(runs)
    samples = [failovers_of(run) for run in runs]
    pooled = sorted(time for times in samples for time in times or [])
    return pooled[math.ceil(len(pooled) * int(metric[-2:]) / 100) - 1] if pooled and None not in samples else None


# ---- The figures in an answer ----

def without_tags(markup: str) -> str:
    return html.unescape(re.sub(r"<[^>]*>", "", re.sub(r"</(?:t[dh]|d[dt]|p|li)>|<br>|<small>", "  ", markup)))


def cells_of_page(page: str) -> Iterator[tuple[str, str]]:
    """Each cell with the heading of its column."""
    for table in re.findall(r"<table.*?</table>", page, re.S):
        rows = [[" ".join(without_tags(cell).split()) for cell in re.findall(r"<t[dh]\b.*?</t[dh]>", row, re.S)]
                for row in re.findall(r"<tr.*?</tr>", table, re.S)]
        for row in rows[1:]:
            yield from zip(rows[0], row)


def cells_of_text(text: str) -> Iterator[tuple[str, str]]:
    """The same for a terminal. A column's heading is in the lines without figures above it."""
    headings: list[re.Match[str]] = []
    for line in text.splitlines():
        cells = list(re.finditer(r"\S+(?: \S+)*", line))
        if len(cells) < 2 and not line.startswith("    "):
            headings = []
        elif not any(re.match(FIGURE, cell[0]) for cell in cells):
            headings += cells
        else:
            for cell in cells:
                yield " ".join(h[0] for h in headings if h.start() < cell.end() and cell.start() < h.end()), cell[0]


def cells_and_prose(text: str) -> tuple[list[tuple[str, str]], str]:
    is_page = "<html" in text
    # The last heading of a table is no label of the first cell below it.
    body = text.replace("</thead>", ".")
    return (list(cells_of_page(text) if is_page else cells_of_text(text)),
            re.sub(r"\s{2,}", "\t", without_tags(body) if is_page else text).replace("\n", " "))


def runs_with_problems_in(text: str) -> Iterator[tuple[str, int]]:
    cells, prose = cells_and_prose(text)
    for metric in PROBLEMS:
        word = WORDS[metric][0]
        found = [re.match(r"(\d+)/\d", cell) for above, cell in cells if above == word]
        found += re.finditer(word + r"\tin (?:all )?(\d+) (?:of \d+ )?runs", prose)
        yield from ((metric, int(count[1])) for count in found if count)


def figures_in(text: str) -> Iterator[tuple[str, re.Match[str]]]:
    # A line that counts hidden events can end with "split brain", and the time of the next event is not its value.
    cells, prose = cells_and_prose(re.sub(r"(?m)^ +…  .*$", "", text))
    # The summary describes a single storm or period without counting it.
    prose = prose.replace("storms\tfrom ", "storms\t1 from ")
    prose = re.sub(r"(?<=split brain\t)(?=two leaders could commit for [^,\t]*, from)", "1 ", prose)
    for metric, (heading, *phrases) in WORDS.items():
        found = [re.match(FIGURE, cell) for above, cell in cells if re.fullmatch(heading, above)]
        for phrase in phrases:
            found += re.finditer(phrase.replace("#", FIGURE), prose)
        yield from ((metric, figure) for figure in found if figure)


def is_rounded_from(figure: re.Match[str], value: float) -> bool:
    if figure["number"] == "none":
        return value == 0
    last_digit = 10.0 ** -len(figure["number"].partition(".")[2])
    return abs(float(figure["number"]) - value / UNITS[figure["unit"] or ""]) < 0.999 * last_digit


def check_words(q: Inquiry, runs: list[Any], answer: Answer, text: str | None = None) -> None:
    for metric, figure in figures_in(answer.text if text is None else text):
        value = value_of(metric, runs)
        if value is not None:
            q.expect(f"{answer.command.split()[1]} prints the value of `{metric}`", is_rounded_from(figure, value),
                     f"that is {value:.6g}, and it says: {figure[0].strip()}", answer)
    for metric, said in runs_with_problems_in(answer.text if text is None else text):
        count = sum(bool(run["metrics"][metric]) for run in runs)
        q.expect(f"{answer.command.split()[1]} counts the runs with `{metric}`", said == count,
                 f"there are {count}, and it says {said}", answer)


def check_plot(q: Inquiry, runs: list[Any], kind: str, columns: dict[str, str], *options: str) -> None:
    """`columns` has the metric of each column of the CSV."""
    values = {column: value_of(metric, runs) for column, metric in columns.items()}
    is_measured = all(any(run["metrics"][metric] is not None for run in runs) for metric in columns.values())
    if None in values.values() or not is_measured:
        return
    answer = q.ask("plot", "words.db", "--kind", kind, *options, "--csv", "-")
    rows = [row for row in csv.DictReader(answer.text.splitlines()) if not row.get("metric", "").startswith("share of")]
    for column, value in values.items():
        drawn = [float(row[column]) for row in rows]
        agrees = len(drawn) == 2 and all(math.isclose(d, value or 0, rel_tol=1e-5, abs_tol=1e-9) for d in drawn)
        q.expect(f"plot {kind} has the value of `{columns[column]}`", agrees, f"that is {value}, not {drawn}", answer)


# ---- Rules ----

def words_of_one_run_agree(q: Inquiry) -> None:
    runs = [q.json("run").data]
    check_words(q, runs, q.ask("run", FILE, "--all"))
    why = q.ask("why", FILE, "--all", "--no-advice")
    # Differences come from other runs.
    check_words(q, runs, why, re.split(r"^ *Also\b", why.text, flags=re.M)[0])


def words_of_many_runs_agree(q: Inquiry) -> None:
    runs = [q.json("run", "--seed", str(seed)).data for seed in range(1, RUNS + 1)]
    check_words(q, runs, q.ask("run", FILE, "--all", "--runs", str(RUNS)))
    # This cost changes no run, so both variants have the same figures.
    check_words(q, runs, q.ask("sweep", FILE, "--seeds", f"1..{RUNS}", "--jobs", "1",
                               "--vary", "leader_change_cost=1s,2s", "--db", "words.db"))
    check_words(q, runs, q.ask("compare", "words.db"))
    check_words(q, runs, q.ask("compare", "words.db", *(word for metric in WORDS for word in ("--metric", metric))))
    for metric in WORDS:
        check_plot(q, runs, "sensitivity", {"estimate": metric}, "--metric", metric)
    axes = {"x": "downtime.total", "y": "leader_changes"}
    check_plot(q, runs, "trade-off", axes, "--x", axes["x"], "--y", axes["y"])
    check_words(q, runs, q.ask("report", "words.db", "-o", "-"))


def trials_have_words_of_their_own(q: Inquiry) -> None:
    """Trials measure the time until writes succeed again."""
    for command in ("survive", "tune"):
        answer = q.json(command, "--jobs", "1")
        # "failover after a crash: …" is a cost from the table of `why`, which does measure failover_time.
        misused = re.findall(r"[Ff]ailover (?:time|p\d|after(?! a crash: ))|p99 at most|longest outage", answer.text)
        q.expect("trials use no word of another metric", not misused, f"it says: {misused}", answer)
