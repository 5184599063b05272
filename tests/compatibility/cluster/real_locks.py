"""real_locks.py: the four systems of `lock` against the samples of the real stores. $CONCLAVE names Conclave."""
import os
import sys
import unittest
from functools import cache
from pathlib import Path
from statistics import mean

CLUSTERS = Path(__file__).resolve().parents[3] / "results/clusters"
sys.path[:0] = [str(CLUSTERS / "locks"), str(CLUSTERS)]
from case_comparison import happened, measured_case, predict_case  # noqa: E402
from cases import CASES  # noqa: E402
from comparison import HOLDER_FAULTS, REPEATED, SAMPLES, Experiment, Outcome, agree, predict, read_samples  # noqa: E402
from frozen_leader import TTLS, measured_stops, predict_stops  # noqa: E402
from stores import STORES  # noqa: E402


@cache
def model(experiment: Experiment) -> list[Outcome]:
    return predict(os.environ["CONCLAVE"], experiment)


def after(*times: float | None) -> list[Outcome]:
    return [Outcome(time, None) for time in times]


class MeanTimeToASuccessor(unittest.TestCase):
    def test_agrees_for_a_killed_frozen_or_stopped_holder_in_every_store(self) -> None:
        experiments = [Experiment(name, store.ttl, fault) for name, store in STORES.items() for fault in HOLDER_FAULTS]
        for file in [SAMPLES, REPEATED] if REPEATED.exists() else [SAMPLES]:
            samples = read_samples(file)
            for experiment in experiments:
                with self.subTest(file=file.name, experiment=experiment):
                    self.assertTrue(agree(samples[experiment], model(experiment)), "results/clusters/locks/make shows both")

    def test_differs_if_the_model_has_another_ttl(self) -> None:
        experiment = Experiment("etcd", 10, "kill")
        self.assertFalse(agree(read_samples(SAMPLES)[experiment], model(experiment._replace(ttl=12))))

    def test_may_be_off_by_a_tenth_or_half_a_second(self) -> None:
        self.assertTrue(agree(after(40), after(43.9)))
        self.assertFalse(agree(after(40), after(35.9)))
        self.assertTrue(agree(after(0.01), after(0.5)))
        self.assertFalse(agree(after(0.01), after(0.52)))

    def test_does_not_hide_a_lock_without_a_successor(self) -> None:
        self.assertFalse(agree(after(5), after(5, None)))


class FaultsOfMachinesAndServers(unittest.TestCase):
    def test_holders_stop_and_successors_begin_as_often_and_within_the_predicted_range(self) -> None:
        """README.md has the reasons for the times that differ."""
        differ = {("consul-lost-follower", "successor"), ("postgres-reboot", "successor")}
        for name in CASES:
            real = measured_case(name)
            for event, measured, predicted in zip(real._fields, real, predict_case(os.environ["CONCLAVE"], name, 90)):
                with self.subTest(case=name, event=event):
                    seen, expected = happened(measured), happened(predicted)
                    self.assertAlmostEqual(len(seen) / len(measured), len(expected) / len(predicted), delta=0.2)
                    if seen:
                        is_in_range = min(expected) - 0.5 <= mean(seen) <= max(expected) + 0.5
                        self.assertEqual(is_in_range, (name, event) not in differ)

    def test_a_frozen_leader_of_etcd_stops_as_many_holders_on_its_followers_and_as_soon(self) -> None:
        for ttl in TTLS:
            with self.subTest(ttl=ttl):
                measured, predicted = measured_stops(ttl), predict_stops(os.environ["CONCLAVE"], ttl, 200)
                seen, expected = happened(measured), happened(predicted)
                self.assertAlmostEqual(len(seen) / len(measured), len(expected) / len(predicted), delta=0.2)
                self.assertEqual(bool(seen), bool(expected))
                if seen:
                    self.assertAlmostEqual(mean(seen), mean(expected), delta=1)


if __name__ == "__main__":
    unittest.main()
