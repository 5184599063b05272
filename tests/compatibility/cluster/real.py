"""real.py: the parts of results/clusters that need no cluster."""
import contextlib
import csv
import io
import math
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "../../../results/clusters"))
import core  # noqa: E402
from distance import chance, distance, quantile  # noqa: E402
from prediction import predicted_first  # noqa: E402
from series import Series, read_samples, steps_of  # noqa: E402
from systems import PREDICTED_FIRST, SYSTEMS, cluster_of  # noqa: E402


class Distance(unittest.TestCase):
    def test_is_the_largest_difference_between_shares(self):
        self.assertEqual(distance([1, 2, 3, 4], [1, 2, 3, 4]), 0)
        self.assertEqual(distance([1, 2], [3, 4]), 1)
        self.assertEqual(distance([1, 2, 3, 4], [3, 4, 5, 6]), 0.5)
        self.assertEqual(distance([5, 5, 5], [5]), 0)

    def test_of_equal_distributions_exceeds_chance_in_one_of_1000_comparisons(self):
        # Tables of the test have 1.95 * sqrt((n + m) / nm) for this level.
        self.assertAlmostEqual(chance(100, 100), 1.95 * math.sqrt(200 / 10000), places=3)

    def test_quantiles_are_values_of_the_sample(self):
        self.assertEqual(quantile([40, 10, 30, 20], 0.5), 20)
        self.assertEqual(quantile([40, 10, 30, 20], 0.9), 40)
        self.assertEqual(quantile([7], 0.5), 7)


class Trials(unittest.TestCase):
    def test_a_measurement_goes_on_where_it_was_interrupted(self):
        with tempfile.TemporaryDirectory() as folder:
            file = os.path.join(folder, "trials.csv")
            self.assertEqual(core.read_trials(file), [])
            core.append(file, ["action", "delay", "leader"])
            core.append(file, ["kill", 0.25, 1234.56])
            core.append(file, ["stop", 12.0, None])
            trials = core.read_trials(file)
        self.assertEqual(trials[0], {"action": "kill", "delay": 0.2, "leader": 1234.6})
        self.assertTrue(math.isnan(trials[1]["leader"]))
        self.assertEqual(core.next_action(trials, {"kill": 2, "stop": 2, "freeze": 1}), "freeze")
        self.assertEqual(core.next_action(core.undisturbed(trials, 10), {"kill": 1, "stop": 1}), "stop")
        self.assertIsNone(core.next_action(trials, {"kill": 1, "stop": 1}))


class Fake(core.Cluster):
    """A cluster without servers, whose trials have the results of a list."""
    stages = {"leader": ""}
    servers = ()
    results = []
    closed = 0

    def trial(self, action):
        result = Fake.results.pop(0)
        if result is None:
            raise TimeoutError("no new leader")
        return result

    def close(self):
        super().close()
        Fake.closed += 1


class Measurement(unittest.TestCase):
    def measure(self, wanted, results):
        Fake.results, Fake.closed = results, 0
        with tempfile.TemporaryDirectory() as folder, contextlib.redirect_stderr(io.StringIO()):
            file = os.path.join(folder, "fake.csv")
            core.measure(Fake, file, wanted)
            return [(trial["action"], trial["leader"]) for trial in core.read_trials(file)]

    def test_a_disturbed_trial_is_repeated(self):
        trials = self.measure({"kill": 2}, [[99.0, None, 1.0], [1.0, None, 2.0], [1.0, None, 3.0]])
        self.assertEqual(trials, [("kill", 1.0), ("kill", 2.0), ("kill", 3.0)])
        self.assertEqual(Fake.closed, 1)

    def test_a_trial_without_a_new_leader_costs_the_cluster_but_not_the_measurement(self):
        self.assertEqual(self.measure({"stop": 1}, [None, [1.0, None, 2.0]]), [("stop", 2.0)])
        self.assertEqual(Fake.closed, 2)

    def test_ends_after_three_failures_in_a_row_or_too_many_disturbed_trials(self):
        with self.assertRaises(TimeoutError):
            self.measure({"kill": 1}, [None] * 3)
        with self.assertRaisesRegex(OSError, "too busy"):
            self.measure({"kill": 1}, [[99.0, None, 1.0]] * 9)


class Cuts(unittest.TestCase):
    class Cables:
        """A network whose cut makes another server lead."""

        def __init__(self, log: core.Log) -> None:
            self.log = log
            self.calls: list[str] = []

        def cut(self, machine: str) -> None:
            self.calls.append("cut " + machine)
            self.log.lines += [(core.now(), "n1", "leads"), (core.now() + 2, "n2", "leads")]

        def heal(self) -> None:
            self.calls.append("heal")

    def test_end_with_another_leader_and_spare_the_process(self) -> None:
        with contextlib.closing(core.Cluster()) as cluster, tempfile.TemporaryDirectory() as folder:
            cables = self.Cables(cluster.log)
            vars(cluster).update(network=cables, stages={"leader": "leads"}, leader=lambda: "n1", rest=0, period=0,
                                 heal_after=0)
            for server in ("n1", "n2"):
                cluster.launch(server, ["sleep", "60"])
            _, ended, leader = cluster.trial(core.CUT)
            self.assertEqual(cables.calls, ["cut n1", "heal"])
            self.assertIsNone(ended)
            self.assertGreater(leader, 1000)
            self.assertIsNone(cluster.processes["n1"].poll())
            cluster.save_logs(folder)
            self.assertEqual(Path(folder, "n2.log").read_text(encoding="utf8"), "leads\n")
            self.assertRegex(Path(folder, "faults.csv").read_text(encoding="utf8"), r"^20\S+,cut,n1\n$")
            for process in cluster.processes.values():
                process.kill()
                process.wait()


class FirstPredictions(unittest.TestCase):
    def test_exist_for_every_action_of_their_systems(self) -> None:
        self.assertEqual(set(predicted_first()),
                         {(name, action) for name in PREDICTED_FIRST for action in cluster_of(name).trials})


class SimulatedSeries(unittest.TestCase):
    def test_wait_as_long_as_the_real_trials(self) -> None:
        steps = steps_of(Series("mongodb", 1, recovery=2), ("stop", "kill"))
        self.assertEqual([step for step in steps if ".." in step], ["{wait: 4000ms..6000ms}", "{wait: 6000ms..8000ms}"])
        self.assertIn("{stop: leader, as: old0, grace: 500ms}", steps)

    def test_kill_a_frozen_leader_only_if_the_real_trials_did(self) -> None:
        for name, kills in (("patroni", True), ("etcd", False)):
            steps = steps_of(Series(name, 1), ("freeze", "freeze"))
            self.assertEqual(any(step.startswith("{kill: old0") for step in steps), kills)

    def test_have_samples_of_every_action_of_their_real_cluster(self) -> None:
        samples = {name: found for name, found in read_samples().items() if name in SYSTEMS | PREDICTED_FIRST}
        self.assertEqual(len(samples), 8)
        for name, failovers in samples.items():
            self.assertEqual({action for action, _ in failovers}, set(cluster_of(name).trials))


class Writer(Fake):
    writes = True
    timeout = 0.0
    programs = {"sh": "shell", "no-such-server": "its-package"}

    def try_write(self, server: str) -> bool:
        return server == "n2"


class Writes(unittest.TestCase):
    def test_have_a_column(self) -> None:
        Fake.results = [[1.0, None, 2.0, 3.0]]
        with tempfile.TemporaryDirectory() as folder:
            core.measure(Writer, file := os.path.join(folder, "writer.csv"), {"kill": 1})
            self.assertEqual(core.read_trials(file)[0]["write"], 3.0)

    def test_that_are_refused_do_not_count(self) -> None:
        with contextlib.closing(Writer()) as cluster:
            self.assertLessEqual(core.now(), cluster.first_write("n2"))
            with self.assertRaisesRegex(TimeoutError, "no write"):
                cluster.first_write("n1")


class Processes(unittest.TestCase):
    def test_a_missing_program_is_named_with_its_package(self) -> None:
        self.assertRegex(core.missing_programs(Writer) or "", r"^PATH has no no-such-server\..* conda-forge its-package`")
        self.assertIsNone(core.missing_programs(Fake))

    def test_a_family_has_children_and_grandchildren(self):
        with subprocess.Popen(["sh", "-c", "sleep 60 & wait"]) as shell:
            end = time.monotonic() + 60
            while len(family := core.family(shell.pid)) < 2 and time.monotonic() < end:
                time.sleep(0.01)
            core.kill(family)
        self.assertEqual(family[0], shell.pid)
        self.assertEqual(len(family), 2)
        self.assertEqual(shell.returncode, -signal.SIGKILL)

    def test_ports_are_free_and_different(self):
        ports = core.free_ports(20)
        self.assertEqual(len(set(ports)), 20)

    def test_two_clusters_get_different_ports_before_either_listens(self) -> None:
        self.assertEqual(set(core.free_ports(1000)) & set(core.free_ports(1000)), set())


class AccuracyPage(unittest.TestCase):
    """The figures of results/accuracy.md come from the files that the comparisons write."""
    root = Path(__file__).parents[3]
    page = " ".join((root / "results/accuracy.md").read_text(encoding="utf8").split())

    def rows(self, table: str) -> list[dict[str, str]]:
        return list(csv.DictReader((self.root / "results" / table).read_text(encoding="utf8").splitlines()))

    def assert_has(self, phrases: list[str]) -> None:
        self.assertTrue(phrases)
        self.assertEqual([phrase for phrase in phrases if phrase not in self.page], [])

    def test_quotes_the_figures_of_each_comparison(self) -> None:
        for folder in ("clusters", "clusters/locks", "real"):
            with self.subTest(folder):
                self.assert_has((self.root / "results" / folder / "figures.txt").read_text(encoding="utf8").splitlines())

    def test_and_kafkas_file_have_the_same_error_of_kraft(self) -> None:
        error = re.findall(r"For Kafka with KRaft, the median is up to (\d+ % too short)", self.page)[0]
        self.assertIn(error, (self.root / "scenarios/systems/kafka.yaml").read_text(encoding="utf8"))

    def test_has_the_worst_error_of_the_90th_percentile(self) -> None:
        worst = max(abs(float(row["model_p90_ms"]) / float(row["real_p90_ms"]) - 1)
                    for row in self.rows("clusters/compared-failovers.csv") if row["leader"] in ("killed", "frozen"))
        self.assert_has([f"the p90 up to {100 * worst:.0f} %"])

    def test_has_the_outcome_of_the_stalls(self) -> None:
        trials = self.rows("hiccups/trials.csv")
        controls = [trial for trial in trials if trial["purpose"] == "control"]
        self.assertEqual([trial for trial in trials if int(trial["changed"])], controls)
        self.assert_has([f"None of {len(trials) - len(controls)} stalls", f"all {len(controls)} controls"])


if __name__ == "__main__":
    unittest.main()
