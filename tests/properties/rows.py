"""Checks the rules for rows in analysis/manual/rows.md, in SQL, on runs of all algorithms under random faults."""
import re
import sqlite3
import sys
import tempfile
from contextlib import closing
from pathlib import Path

from runs import Algorithm, Program, command_line, time

MANUAL = Path(__file__).resolve().parents[2] / "analysis/manual/rows.md"
WITHOUT_VOTES = "('bully', 'ring', 'hirschberg_sinclair', 'invitation', 'vrrp', 'health_check', 'manual_failover')"
VIEWS = f"""
CREATE TEMP VIEW won AS SELECT * FROM election WHERE outcome = 'won';
CREATE TEMP VIEW reelection AS SELECT * FROM won WHERE trigger <> 'startup';
CREATE TEMP VIEW without_votes AS SELECT id FROM run WHERE algorithm IN {WITHOUT_VOTES};
"""


def differs(metric: str, value: str, comparison: str = "abs(m.value - ({})) > 1e-9") -> str:
    """The runs in which the metric is not this value of their rows. The value names the run as m.run_id."""
    wrong = f"ifnull({comparison.format(value)}, m.value IS NOT ({value}))"
    return f"SELECT run_id FROM metric m WHERE name = '{metric}' AND {wrong}"


def of_run(figure: str, rows: str) -> str:
    return f"SELECT {figure} FROM {rows} WHERE run_id = m.run_id"


END = "(SELECT duration_ns FROM run WHERE id = m.run_id)"
MOVES = of_run("count(*)", "reelection") + " AND winner <> previous_leader"
EXCUSED = "SELECT run_id FROM conclave_summary WHERE invariants_violated <> ''"
# By the number of the rule: queries for the runs that break it.
RULES = {
    1: ["SELECT run_id FROM election WHERE (outcome = 'won') <> (winner NOTNULL) OR (winner ISNULL) <> (decided_ns ISNULL)",
        "SELECT run_id FROM election a WHERE outcome = 'open' AND EXISTS"
        " (SELECT 1 FROM election WHERE run_id = a.run_id AND number > a.number)"],
    2: ["SELECT run_id FROM election WHERE started_ns > decided_ns OR decided_ns > recognized_ns OR vacant_ns > decided_ns",
        "SELECT run_id FROM won a JOIN won b USING (run_id) WHERE a.number < b.number AND a.decided_ns > b.decided_ns"],
    3: ["SELECT run_id FROM election a JOIN election b USING (run_id)"
        " WHERE b.number = a.number + 1 AND b.trigger = 'startup' AND a.trigger <> 'startup'",
        "SELECT run_id FROM election WHERE previous_leader ISNULL AND trigger <> 'startup'"],
    4: ["SELECT run_id FROM won e WHERE NOT EXISTS (SELECT 1 FROM leadership WHERE run_id = e.run_id"
        " AND election = e.number AND node = winner AND begin_ns = decided_ns AND term = e.term)",
        "SELECT run_id FROM leadership l WHERE NOT EXISTS (SELECT 1 FROM won WHERE run_id = l.run_id"
        " AND number = l.election AND winner = node AND decided_ns <= begin_ns)"
        " AND NOT (election ISNULL AND EXISTS (SELECT 1 FROM won WHERE run_id = l.run_id"
        " AND term > l.term AND decided_ns <= begin_ns))"],
    5: ["SELECT run_id FROM won e JOIN leadership l USING (run_id) WHERE run_id IN without_votes AND node = winner"
        " AND begin_ns < decided_ns AND end_ns = decided_ns AND end_reason = 'higher_term' AND started_ns < decided_ns",
        "SELECT run_id FROM won e JOIN leadership l USING (run_id)"
        " WHERE node = winner AND begin_ns < decided_ns AND end_ns > decided_ns"],
    6: ["SELECT run_id FROM (SELECT *, lag(winner) OVER (PARTITION BY run_id ORDER BY number) AS last FROM won)"
        " WHERE previous_leader IS NOT last AND run_id NOT IN without_votes"],
    7: [differs("elections", of_run("count(*)", "reelection")),
        differs("leader_changes", MOVES) + " AND run_id NOT IN without_votes",
        differs("leader_changes", MOVES, "m.value < ({})")],
    8: [differs("reelection_time.max", of_run(f"max(ifnull(decided_ns, {END}) - started_ns) / 1e9", "election")
                + " AND trigger <> 'startup' AND outcome <> 'failed'"),
        differs("messages_per_reelection", of_run("avg(messages)", "reelection"))],
    9: [differs("split_votes", of_run("total(rounds - (outcome <> 'failed' OR term IS (SELECT term FROM election b"
                                      " WHERE b.run_id = election.run_id AND b.number = election.number - 1"
                                      " AND b.outcome = 'won')))", "election"))
        + " AND run_id NOT IN without_votes",
        differs("split_votes", "0") + " AND run_id IN without_votes"],
    10: ["SELECT run_id FROM outage a JOIN outage b USING (run_id) WHERE b.number = a.number + 1 AND b.begin_ns <= a.end_ns",
         differs("availability", of_run(f"1 - total(end_ns - begin_ns) / {END}", "outage")),
         differs("downtime.max", of_run("max(end_ns - begin_ns) / 1e9", "outage") + " AND number > 0")],
    11: [differs("messages", of_run("total(sent)", "traffic")),
         differs("messages", of_run("total(messages)", "election"), "m.value < ({})"),
         "SELECT run_id FROM traffic WHERE delivered + lost > sent + duplicated"],
    12: [differs("safety_violations", of_run("count(*)", "violation")) + f" AND run_id NOT IN ({EXCUSED})",
         differs("safety_violations", of_run("count(*)", "violation"), "m.value <= ({})") + f" AND run_id IN ({EXCUSED})"],
    13: ["SELECT run_id FROM won e WHERE 1 <> (SELECT count(*) FROM conclave_candidacy WHERE run_id = e.run_id"
         " AND election = e.number AND outcome = 'won' AND node = winner AND term = e.term AND end_ns = decided_ns)",
         "SELECT run_id FROM conclave_candidacy c WHERE outcome = 'won' AND NOT EXISTS"
         " (SELECT 1 FROM won WHERE run_id = c.run_id AND number = c.election AND winner = node)",
         "SELECT run_id FROM (SELECT run_id, started_ns FROM election WHERE started_ns IS NOT decided_ns"
         " UNION SELECT run_id, started_ns FROM conclave_round EXCEPT SELECT run_id, begin_ns FROM conclave_candidacy)"],
    14: ["SELECT run_id FROM (SELECT *, lead(begin_ns) OVER (PARTITION BY run_id, node ORDER BY number) AS next"
         " FROM conclave_candidacy) WHERE begin_ns > end_ns OR end_ns > next OR outcome = 'open' AND next NOTNULL"],
    15: [differs("split_brain", of_run("count(*)", "conclave_split_brain")),
         differs("effective_split_brain_time", of_run("total(end_ns - begin_ns) / 1e9", "conclave_split_brain")
                 + " AND kind = 'overlap'", "m.value + 1e-9 < ({})"),
         "SELECT run_id FROM harm m WHERE kind = 'two_writers'"
         f" AND time_ns IS NOT ({of_run('sum(end_ns - begin_ns)', 'conclave_split_brain')})"],
}


def sweep(program: Program, algorithm: Algorithm, seeds: range, database: Path) -> None:
    unit = algorithm.failover
    scenario = {"algorithm": algorithm.name, "cluster": {"nodes": 5}, "duration": time(40 * unit),
                "network": {"latency": "1ms..5ms"}, "chaos": {"faults": 10}}
    program.ask("sweep", "-", "--seeds", f"{seeds[0]}..{seeds[-1]}", "--jobs", "1", "--db", str(database), scenario=scenario)


def breakers(database: sqlite3.Connection, query: str) -> set[int]:
    """The seeds. An earlier release may lack a column, and then all its runs break the rule."""
    try:
        return {seed for (seed,) in database.execute(f"SELECT seed FROM run WHERE id IN ({query})")}
    except sqlite3.OperationalError as error:
        print(error)
        return {seed for (seed,) in database.execute("SELECT seed FROM run")}


def main() -> int:
    program, seeds = command_line(__doc__)
    if [int(n) for n in re.findall(r"^\| (\d+) \|", MANUAL.read_text(encoding="utf-8"), re.M)] != list(RULES):
        raise SystemExit(f"{MANUAL} has other rules than this test")
    algorithms, violations = program.algorithms(), dict.fromkeys(RULES, 0)
    with tempfile.TemporaryDirectory() as folder:
        for algorithm in algorithms:
            path = Path(folder) / f"{algorithm.name}.db"
            sweep(program, algorithm, seeds, path)
            with closing(sqlite3.connect(path)) as database:
                database.executescript(VIEWS)
                for number, queries in RULES.items():
                    found = sorted({seed for query in queries for seed in breakers(database, query)})
                    violations[number] += len(found)
                    if found:
                        print(f"rule {number}: {algorithm.name} breaks it with the seeds {found}")
    print(f"runs that break each rule, of {len(algorithms) * len(seeds)}: {violations}")
    return 1 if any(violations.values()) else 0


if __name__ == "__main__":
    sys.exit(main())
