"""The traffic that real sockets and Conclave both carry, and the figures that describe its delays."""
from statistics import mean
from typing import NamedTuple

LATE = (0.01, 0.15, 0.5)  # seconds, beyond the latency
SENDING, DRAINING = 100, 10  # seconds under loss; a message that is still missing then counts as DRAINING late


class Case(NamedTuple):
    """One sender writes small messages at a fixed interval. Times are in seconds."""

    interval: float
    loss: float = 0  # of packets, in both directions
    cut: float = 0  # all packets are lost for so long
    latency: float = 0.001  # one way
    congestion: str = "cubic"
    replies: bool = False  # the receiver answers each message on the same connection

    def name(self) -> str:
        parts = [f"partition of {self.cut:g} s" if self.cut else f"{100 * self.loss:g} % loss",
                 f"every {1000 * self.interval:g} ms"]
        if self.latency != Case(0).latency:
            parts.append(f"latency {1000 * self.latency:g} ms")
        if self.congestion != Case(0).congestion:
            parts.append(self.congestion.upper())
        if self.replies:
            parts.append("with replies")
        return ", ".join(parts)

    def connections(self) -> int:
        """Their messages are spread evenly over the interval."""
        return 20 if self.cut and self.interval >= 1 else 4 if self.cut else min(100, round(200 * self.interval))


INTERVALS = (0.02, 0.1, 1)
CASES = [
    *(Case(interval, loss) for interval in INTERVALS for loss in (0.01, 0.05, 0.1, 0.2)),
    *(Case(interval, 0.05, latency=0.04) for interval in INTERVALS),
    Case(0.02, 0.05, congestion="bbr"),
    Case(0.02, 0.05, replies=True),
    Case(0.1, 0.05, replies=True),
    *(Case(interval, cut=cut) for interval in (0.1, 1) for cut in (0.5, 1, 2, 5, 10)),
]


def figures(case: Case, delays: list[list[float]]) -> list[float]:
    """`delays` has a list for each connection. A cut: the mean of their longest delays. Loss: the per cent of LATE."""
    if case.cut:
        return [mean(max(some) for some in delays)]
    together = [delay - case.latency for some in delays for delay in some]
    return [100 * sum(delay > late for delay in together) / len(together) for late in LATE]
