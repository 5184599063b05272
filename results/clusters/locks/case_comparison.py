"""The trials of cases.py, and the same faults with Conclave's models."""
from typing import NamedTuple

from cases import CASES, TRIALS
from comparison import SEEDS, SYSTEMS, read_rows, read_seconds
from series import sweep

WARM_UP = 10  # seconds
POSTGRES_KEEP_ALIVE = "22s"  # half of the server's 44 s, as in postgres_lock.yaml
# From the first fault after the warm-up until the holder stops, and until the next leadership.
TIMES = f"""
    WITH hit AS (SELECT run_id, min(begin_ns) AS at FROM fault WHERE begin_ns >= {WARM_UP}e9 GROUP BY run_id)
    SELECT ((SELECT end_ns FROM leadership WHERE run_id = run.id AND begin_ns <= at ORDER BY begin_ns DESC) - at) / 1e9,
           ((SELECT min(begin_ns) FROM leadership WHERE run_id = run.id AND begin_ns > at) - at) / 1e9
    FROM hit JOIN run ON run_id = run.id WHERE variant = ? ORDER BY seed"""


class Times(NamedTuple):
    """Seconds since the fault, for each lock. None: not during the observation."""
    stopped: list[float | None]
    successor: list[float | None]


def happened(times: list[float | None]) -> list[float]:
    return [time for time in times if time is not None]


def measured_case(name: str) -> Times:
    rows = [row for row in read_rows(TRIALS) if row["case"] == name]
    return Times([read_seconds(row["stopped_s"]) for row in rows], [read_seconds(row["successor_s"]) for row in rows])


def predict_case(conclave: str, name: str, seeds: int = SEEDS) -> Times:
    """As in the trials, the clients start in the order of their names. Each server leads the store in one variant."""
    case = CASES[name]
    store = case.deployment.store
    _, system, settings = SYSTEMS[store.name]
    latency = f"{case.latency_ms}ms" if case.latency_ms else "100us..500us"
    keep_alive = f", keep_alive: {POSTGRES_KEEP_ALIVE}" if store.name == "postgres" else ""
    late_starts = ", ".join(f"{{at: 0s, for: {2 * number}s, kill: n{number}}}" for number in range(2, case.clients + 1))
    head = f"""system: {system}
{system}: {{{settings.format(ttl=case.ttl)}}}
cluster: {{nodes: {case.clients}}}
network: {{latency: {latency}{keep_alive}}}
settle: 0s
faults: [{late_starts}]
steps: [{{wait: 1s}}]"""
    variants = {}
    for leader in range(1, case.servers + 1):
        steps = case.steps.replace("FOLLOWER", f"s{leader % case.servers + 1}")
        changes = f"steps: [{{wait: {WARM_UP}s..{WARM_UP + store.period}s}}, {steps}, {{wait: {case.watched + 1}s}}]"
        if case.servers > 1:
            changes += f", {system}.store: replicated, cluster.overrides.s{leader}.{system}.store_election_timeout: 500ms..600ms"
        variants[f"s{leader}"] = changes
    rows = [row for found in sweep(head, variants, seeds // case.servers, TIMES, [conclave]).values() for row in found]

    def observed(time: float | None) -> float | None:
        return time if time is not None and time <= case.watched else None

    return Times([None if case.kills_holder else observed(stopped) for stopped, _ in rows],
                 [observed(successor) for _, successor in rows])
