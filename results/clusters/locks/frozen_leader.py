"""etcd's leader freezes, and the holders use its followers: the trials of `measure-frozen-leader`, and the model."""
from case_comparison import TIMES, WARM_UP
from comparison import HERE, SEEDS, read_rows, read_seconds
from series import sweep

HOLDERS = HERE / "frozen-leader.csv"
TTLS = (5, 10, 15)  # seconds
WATCHED = max(TTLS) + 2  # seconds; a client looks at its deadline once a second


def renewal_period(ttl: int) -> float:
    """Seconds: a third of the TTL, on the client's tick of 0.5 s."""
    return (2 * ttl // 3 + 1) / 2


def measured_stops(ttl: int) -> list[float | None]:
    """For each holder, the seconds from the freeze until it stopped. None: it kept its lock."""
    return [read_seconds(row["stopped_s"]) for row in read_rows(HOLDERS) if int(row["ttl_s"]) == ttl]


def predict_stops(conclave: str, ttl: int, seeds: int = SEEDS) -> list[float | None]:
    """As measured_stops(). The holder n1 uses s1, and s2 leads the store."""
    head = f"""system: etcd_lock
etcd_lock: {{TTL: {ttl}s, store: replicated, changes_server: never}}
cluster: {{nodes: 1, overrides: {{s2: {{etcd_lock.store_election_timeout: 500ms..600ms}}}}}}
network: {{latency: 100us..500us}}
settle: 0s
steps: [{{wait: {WARM_UP}s..{WARM_UP + renewal_period(ttl)}s}}, {{pause: s2}}, {{wait: {WATCHED + 1}s}}]"""
    rows = sweep(head, {"model": ""}, seeds, TIMES, [conclave])["model"]
    return [stopped if stopped is not None and stopped <= WATCHED else None for stopped, _ in rows]
