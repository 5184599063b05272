"""servers.py CONCLAVE SERVER_FILE…: the processor time of a start of three nodes, and of a simulated second afterwards.

It counts Conclave and all programs, with the client. It follows the trace of one run without faults, and reads the time at two
instants. A start costs what the first period takes longer than the second. Prints rows of a Markdown table.
"""
import contextlib
import os
import re
import subprocess
import sys
from pathlib import Path

SCENARIO = Path(__file__).resolve().parents[3] / "analysis/program/servers/crash.yaml"
PERIOD = 30  # simulated seconds


def processor_seconds(root: int) -> float:
    """Of a process and all its descendants, also those that have ended."""
    parents, ticks = {}, {}
    for file in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):  # it has just ended
            fields = file.read_bytes().rpartition(b")")[2].split()
            parents[int(file.parent.name)], ticks[int(file.parent.name)] = int(fields[1]), sum(map(int, fields[11:15]))
    family = [root]
    for member in family:
        family += [process for process, parent in parents.items() if parent == member]
    return sum(ticks[member] for member in family) / os.sysconf("SC_CLK_TCK")


def measure(conclave: str, server: str) -> tuple[float, float]:
    command = [conclave, "run", str(SCENARIO), "--program", server, "--program-timeout", "300s", "--set", "faults=[]",
               "--set", "duration=1h", "--trace", "-"]
    readings: list[float] = []
    has_leader = False
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as run:
        assert run.stdout is not None
        for line in run.stdout:
            seconds = line.partition(b".")[0]
            has_leader |= re.match(rb"\S+ #\d+ (<#\d+ )?n\d+ leads", line) is not None
            if seconds.isdigit() and int(seconds) >= PERIOD * (len(readings) + 1):
                readings.append(processor_seconds(run.pid))
            if len(readings) == 2:
                break
        run.terminate()
    if len(readings) < 2 or not has_leader:
        sys.exit(f"{server} has not run with a leader; try: {' '.join(command)}")
    steady = readings[1] - readings[0]
    return readings[0] - steady, steady / PERIOD


def main() -> None:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    for server in sys.argv[2:]:
        start, second = measure(sys.argv[1], server)
        print(f"| `{Path(server).name}` | {start:.1f} s | {second * 1000:.0f} ms |", flush=True)


if __name__ == "__main__":
    main()
