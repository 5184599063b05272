"""Conclave's predictions: the scenarios in scenarios/clusters, with many seeds."""
import csv
import os
import sqlite3
import subprocess
import tempfile

SEEDS = 1000

# As in the measurements: from the fault until another server leads.
TIMES = """
    SELECT ((SELECT min(begin_ns) FROM leadership
             WHERE run_id = run.id AND begin_ns > fault.begin_ns AND node != fault.target) - fault.begin_ns) / 1e6
    FROM run JOIN fault ON run_id = run.id WHERE variant = ? ORDER BY seed"""
WRITES = """
    SELECT 1000 * coalesce((SELECT value FROM metric WHERE run_id = run.id AND name = 'write_outage.max'), 0)
    FROM run WHERE variant = ? ORDER BY seed"""


def predicted_first() -> dict[tuple[str, str], tuple[float, float]]:
    """The median and the 90th percentile that were committed before the measurement, by system and action."""
    with open(os.path.join(os.path.dirname(__file__), "predicted-first.csv"), encoding="utf8", newline="") as lines:
        return {(row["system"], row["action"]): (float(row["median"]), float(row["90%"])) for row in csv.DictReader(lines)}


def predict(conclave, scenario, variants, settings=(), query=TIMES):
    """For each variant, what the query finds in each run. Times are in milliseconds."""
    with tempfile.TemporaryDirectory() as folder:
        database = os.path.join(folder, "runs.db")
        command = [conclave, "sweep", scenario, "--seeds", f"1..{SEEDS}", "--db", database, "--quiet"]
        for setting in settings:
            command += ["--set", setting]
        subprocess.run(command, check=True, stderr=subprocess.DEVNULL)
        connection = sqlite3.connect(database)
        try:
            return {variant: [value for value, in connection.execute(query, [variant])] for variant in variants}
        finally:
            connection.close()
