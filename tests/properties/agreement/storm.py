"""storm.py CONCLAVE: the words agree for a cluster with storms, which drawn clusters seldom have."""
import sys
import tempfile
from pathlib import Path

from clusters import Cluster
from figures import check_words, words_of_many_runs_agree
from inquiry import FILE, Inquiry

SCENARIO = {"algorithm": "bully", "duration": "20s", "cluster": {"nodes": 3}, "network": {"loss": "35%"}}


def main() -> int:
    with tempfile.TemporaryDirectory() as folder:
        q = Inquiry(str(Path(sys.argv[1]).resolve()), Path(folder), Cluster(1, [], [], {}, {}, set(), SCENARIO))
        (q.folder / FILE).write_text(q.cluster.text(), encoding="utf-8")
        check_words(q, [q.json("run").data], q.ask("run", FILE, "--all"))
        words_of_many_runs_agree(q)
    for command in ("run", "sweep", "compare", "report"):
        q.expect(f"{command} shows the storms", f"{command} counts the runs with `storms`" in q.checked, "it does not")
    for problem in q.problems.values():
        print(problem)
    return 1 if q.problems else 0


if __name__ == "__main__":
    sys.exit(main())
