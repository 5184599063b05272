"""The samples of the real stores, and the same experiments with Conclave's models."""
import csv
from pathlib import Path
from statistics import mean
from typing import NamedTuple

from series import sweep
from stores import STORES

HERE = Path(__file__).resolve().parent
SAMPLES = HERE / "samples.csv"
REPEATED = HERE / "repeated.csv"  # what `measure` writes
HOLDER_FAULTS = ("kill", "pause", "stop")
SEEDS = 500
TOLERANCE_SHARE, TOLERANCE_SECONDS = 0.1, 0.5  # the larger one applies
WARM_UP, WATCHED = 20, 75  # seconds before and after a fault

# For each store of the samples: its title, the system, and the settings of the measurement.
SYSTEMS = {
    "etcd": ("etcd", "etcd_lock", "TTL: {ttl}s"),
    "consul": ("Consul", "consul_lock", "SessionTTL: {ttl}s"),
    "redis": ("Redis", "redis_lock", "timeout: {ttl}s"),
    "redis_aof": ("Redis with appendonly", "redis_lock", "timeout: {ttl}s, stored_as: key"),
    "postgres": ("PostgreSQL", "postgres_lock", "idle_session_timeout: {ttl}s, check_interval: 2s"),
}


class Fault(NamedTuple):
    title: str
    steps: str
    changes: str = ""  # of the scenario; SYSTEM stands for the system's name


KILL_FIRST = "{kill: leader}, {wait: 2s}, "
RESTART = "{kill: store, for: 1s}"
FAILOVER = "{kill: store_leader}"
REPLICATED = "SYSTEM.store: replicated"
# Keepalive ends a session after 6 s, instead of the idle timeout. The model closes after twice keep_alive.
KEEPALIVE = "SYSTEM.idle_session_timeout: 0s, network.keep_alive: 3s"
FAULTS = {
    "kill": Fault("killed", "{kill: leader}"),
    "pause": Fault("frozen", "{pause: leader}"),
    "stop": Fault("stopped", "{stop: leader}"),
    "cut": Fault("isolated", "{isolate: leader}"),
    "crash": Fault("crashed", "{crash: leader}"),
    "crash_keepalive": Fault("crashed, with keepalive", "{crash: leader}", KEEPALIVE),
    "pause_keepalive": Fault("frozen, with keepalive", "{pause: leader}", KEEPALIVE),
    "store_restart": Fault("store restart", RESTART),
    "store_failover": Fault("store failover", FAILOVER, REPLICATED),
    "kill_then_store_restart": Fault("killed, then store restart", KILL_FIRST + RESTART),
    # Each real waiter reached a surviving server. With two waiters, one of Consul's does.
    "kill_then_store_failover": Fault("killed, then store failover", KILL_FIRST + FAILOVER, REPLICATED + ", cluster.nodes: 3"),
}

# From the first fault until the next leadership, and for how long the old holder went on after that.
OUTCOMES = """
    WITH hit AS (SELECT run_id, min(begin_ns) AS at FROM fault GROUP BY run_id),
    times AS (SELECT run_id, at,
        (SELECT min(begin_ns) FROM leadership WHERE run_id = hit.run_id AND begin_ns > at) AS successor,
        (SELECT end_ns FROM leadership WHERE run_id = hit.run_id AND begin_ns <= at ORDER BY begin_ns DESC) AS stopped
        FROM hit)
    SELECT (successor - at) / 1e9, max(0, stopped - successor) / 1e9
    FROM times JOIN run ON run_id = run.id WHERE variant = ? ORDER BY seed"""


class Experiment(NamedTuple):
    store: str
    ttl: int
    fault: str

    def has_tolerance(self) -> bool:
        return self.fault in HOLDER_FAULTS and self.ttl > 0


class Outcome(NamedTuple):
    """In seconds. None: it did not happen, or does not apply."""
    successor: float | None
    overlap: float | None


def read_rows(file: Path) -> list[dict[str, str]]:
    with file.open(encoding="utf8", newline="") as lines:
        return list(csv.DictReader(lines))


def read_seconds(cell: str) -> float | None:
    """A lower bound, such as >30, counts with its value."""
    return float(cell.removeprefix(">")) if cell else None


def read_samples(file: Path) -> dict[Experiment, list[Outcome]]:
    samples: dict[Experiment, list[Outcome]] = {}
    for row in read_rows(file):
        outcome = Outcome(read_seconds(row["successor_s"]), read_seconds(row.get("overlap_s", "")))
        samples.setdefault(Experiment(row["store"], int(row["ttl_s"]), row["fault"]), []).append(outcome)
    return samples


def predict(conclave: str, experiment: Experiment) -> list[Outcome]:
    """As in the measurement, the fault comes at a random moment of one renewal period."""
    _, system, settings = SYSTEMS[experiment.store]
    fault = FAULTS[experiment.fault]
    period = STORES[system.removesuffix("_lock")].period
    head = f"""system: {system}
{system}: {{{settings.format(ttl=experiment.ttl)}}}
cluster: {{nodes: 2}}
network: {{latency: 100us..500us}}
settle: 0s
steps: [{{wait: {WARM_UP}s..{WARM_UP + period}s}}, {fault.steps}, {{wait: {WATCHED}s}}]"""
    found = sweep(head, {"model": fault.changes.replace("SYSTEM", system)}, SEEDS, OUTCOMES, [conclave])
    return [Outcome(*row) for row in found["model"]]


def successor_times(outcomes: list[Outcome]) -> list[float]:
    return [outcome.successor for outcome in outcomes if outcome.successor is not None]


def agree(measured: list[Outcome], predicted: list[Outcome]) -> bool:
    """Whether every lock got a successor, and the mean times are within the tolerance."""
    if any(outcome.successor is None for outcome in measured + predicted):
        return False
    real, model = mean(successor_times(measured)), mean(successor_times(predicted))
    return abs(model - real) <= max(TOLERANCE_SHARE * real, TOLERANCE_SECONDS)
