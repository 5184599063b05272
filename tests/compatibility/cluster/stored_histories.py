"""stored_histories.py: the models against the stored runs of the real programs. $CONCLAVE names Conclave."""
import os
import sys
import unittest

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "../../../results/real"))
from histories import HISTORIES, SYSTEMS, read_stored  # noqa: E402
from history_table import CAUSES, Comparison, compare, complaints  # noqa: E402


def outages(model: list[float], program: list[float], system: str = "etcd") -> Comparison:
    return Comparison(system, "pause", "outage", model, program)


class Difference(unittest.TestCase):
    def test_must_exceed_a_quarter_and_a_heartbeat(self) -> None:
        self.assertEqual(outages([5000], [4000]).text(), "1.25 (1.25–1.25)")
        self.assertEqual(outages([6000], [4000]).text(), "**1.50 (1.50–1.50)**")
        self.assertEqual(outages([6000], [4000], "patroni").text(), "1.50 (1.50–1.50)")

    def test_that_chance_explains_is_italic_and_needs_a_cause_too(self) -> None:
        wide = outages([2000], [500, 900, 1000, 3000, 4000])
        self.assertEqual(wide.text(), "*2.00 (0.50–4.00)*")
        self.assertRegex(complaints([wide], {})[0], "no cause")

    def test_from_a_median_of_zero_shows_both_medians(self) -> None:
        self.assertEqual(outages([0], [2500]).text(), "**0/2.5 s**")
        self.assertEqual(outages([2500], [0]).text(), "**2.5/0 s**")

    def test_needs_a_cause_and_a_cause_needs_a_difference(self) -> None:
        causes: dict[tuple[str, ...], str] = {("etcd pause outage",): "a cause"}
        self.assertEqual(complaints([outages([6000], [4000])], causes), [])
        self.assertRegex(complaints([outages([6000], [4000])], {})[0], "^etcd pause outage: .* no cause")
        self.assertRegex(complaints([outages([4000], [4000])], causes)[0], "^etcd pause outage: .* does not differ")


class Models(unittest.TestCase):
    def test_have_stored_runs_for_each_history(self) -> None:
        self.assertEqual({key: len(rows) for key, rows in read_stored().items()},
                         {(name, history): system.seeds for name, system in SYSTEMS.items() for history in HISTORIES})

    def test_differ_from_their_programs_only_for_the_stated_causes(self) -> None:
        self.assertEqual(complaints(compare(list(SYSTEMS), [os.environ["CONCLAVE"]]), CAUSES), [])


if __name__ == "__main__":
    unittest.main()
