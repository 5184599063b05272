"""The scenarios in which a model and its textbook version must agree."""
from itertools import product
from typing import Any, NamedTuple

ALGORITHMS = ("raft", "bully", "lease")
NODES = (3, 5, 9, 51)
LOSSES = (0, 5, 30)
LATENCIES = ("1ms..5ms", "5ms..30ms", "20ms..80ms")
FAULTS = ("crash", "isolate", "pause")

# In milliseconds, a few timeouts. A run has about this time before, during and after the fault.
PHASE = {"raft": 1500, "bully": 400, "lease": 40_000}

# Random loss rarely does this: the reply to a renewal is lost, and the holder is isolated after it has repeated the write.
LOST_REPLY = [
    {"wait": "20s"},
    {"pick": "leader", "as": "old"},
    {"wait": "old sends UpdateLease"},
    {"isolate": "old", "direction": "in", "for": "1s"},
    {"wait": "6s"},
    {"isolate": "old"},
    {"wait": "30s"},
]


class Cell(NamedTuple):
    algorithm: str
    nodes: int
    loss: int
    latency: str
    fault: str
    duplicates: int = 0

    def __str__(self) -> str:
        return (f"{self.algorithm}, {self.nodes} nodes, {self.loss} % loss, {self.duplicates} % duplicates, "
                f"{self.latency}, {self.fault}")

    def runs(self) -> int:
        """The number of seeds. Large clusters get fewer, because their runs are long, above all with Bully."""
        if self.nodes < 10:
            return 100
        return 10 if self.algorithm == "bully" else 25

    def scenario(self) -> dict[str, Any]:
        scenario: dict[str, Any] = {
            "algorithm": self.algorithm,
            "cluster": {"nodes": self.nodes},
            "network": {"transport": "datagram", "latency": self.latency, "loss": f"{self.loss}%", "duplicate": f"{self.duplicates}%"},
            "variants": [{"name": "model"}, {"name": "textbook", "set": {"algorithm": f"textbook_{self.algorithm}"}}],
        }
        if self.algorithm == "bully":
            scenario["bully"] = {"message_delay": "10ms"}  # the textbook's timeouts do not follow the network
        if self.algorithm == "lease":
            scenario["lease"] = {"identity": "node"}  # client-go leaves the holder's name to its caller
        if self.fault == "lost reply":
            return scenario | {"steps": LOST_REPLY}
        phase = PHASE[self.algorithm]
        # Bully has several leaders under loss, and `leader` would choose by terms, which the textbook lacks.
        leader = f"n{self.nodes}" if self.algorithm == "bully" else "leader"
        fault = {"at": f"{phase + 50}ms", "for": f"{phase}ms", self.fault: leader}
        # With `duration`, Conclave would continue an unstable run to see whether it recovers, which takes far longer.
        return scenario | {"steps": [{"wait": f"{3 * phase}ms"}], "faults": [fault]}


def cells(algorithm: str, whole: bool) -> list[Cell]:
    """The grid, or a sample that has each of its sizes, losses, latencies and faults."""
    fast = LATENCIES[0]
    grid = [Cell(algorithm, *point) for point in product(NODES, LOSSES, LATENCIES, FAULTS)]
    grid += [Cell(algorithm, nodes, 5, fast, fault, duplicates=10) for nodes, fault in product(NODES, FAULTS)]
    if not whole:
        grid = [cell for cell in grid[1::7] if cell.nodes < 10]
        grid += [Cell(algorithm, 51, loss, fast, "crash") for loss in (5, 30)]
    if algorithm == "lease":
        grid += [Cell(algorithm, nodes, 0, fast, "lost reply") for nodes in NODES]
    return grid
