"""failover.py CONCLAVE: all commands give the same outage after a crash, also for narrow ranges of timeouts.

Such ranges cause split votes, so the medians of two samples differ by whole timeouts."""
import sys
import tempfile
from pathlib import Path
from typing import Any

from clusters import Cluster
from inquiry import FILE, Inquiry
from rules import WHY_HAS_CRASH, review_and_tune_agree, survive_and_tune_agree, why_and_tune_agree

TIMEOUTS = ("300ms..320ms", "300ms..600ms")


def scenario_with(timeout: str) -> dict[str, Any]:
    """The isolated follower deposes the leader, so `why` has a fix to print."""
    return {"algorithm": "raft", "raft": {"election_timeout": timeout, "heartbeat_interval": "50ms"}, "duration": "20s",
            "cluster": {"nodes": 3, "regions": {"near": ["n1", "n2"], "far": ["n3"]}},
            "network": {"latency": "1ms..2ms", "links": [{"between": ["near", "far"], "latency": "14ms..16ms"}]},
            "faults": [{"at": "8s", "for": "2s", "isolate": "follower"}]}


def problems_with(program: str, timeout: str) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        q = Inquiry(program, Path(folder), Cluster(1, [], [], {}, {}, set(), scenario_with(timeout)))
        (q.folder / FILE).write_text(q.cluster.text(), encoding="utf-8")
        for check in (survive_and_tune_agree, review_and_tune_agree, why_and_tune_agree):
            check(q)
    q.expect("why prints a table", WHY_HAS_CRASH in q.checked, "it does not")
    return [f"{timeout}: {problem}" for problem in q.problems.values()]


def main() -> int:
    problems = [problem for timeout in TIMEOUTS for problem in problems_with(str(Path(sys.argv[1]).resolve()), timeout)]
    for problem in problems:
        print(problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
