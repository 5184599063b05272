"""How often a pause causes an election in hashicorp/raft, Consul and Nomad: the trials of pauses.csv beside the model."""
import csv
from functools import cache
from itertools import groupby
from pathlib import Path
from statistics import mean
from typing import NamedTuple

from series import sweep

RUNS = 200  # for each length of a pause
SELECTORS = {"one follower": "follower", "leader": "leader", "all": "all"}
HAD_ELECTION = """
    SELECT EXISTS (SELECT * FROM leadership JOIN fault USING (run_id) WHERE run_id = run.id AND leadership.begin_ns > fault.begin_ns)
    FROM run WHERE variant = ?"""
Row = dict[str, str]


class Model(NamedTuple):
    lines: str
    heartbeat_timeout: float  # seconds; the leader's lease is half as long


def model_of(row: Row) -> Model:
    if row["system"].startswith("Consul"):
        return Model("system: consul 1.19\nconsul: {raft_multiplier: 1}", 1)
    if row["system"].startswith("Nomad"):
        return Model("system: nomad 1.8", 1)
    pre_vote = "true" if row["pre_vote"] == "yes" else "false"
    return Model("algorithm: hashicorp_raft\n"
                 f"hashicorp_raft: {{heartbeat_timeout: 2s, election_timeout: 2s, leader_lease_timeout: 1s, pre_vote: {pre_vote}}}", 2)


def exceeds_timeout(row: Row) -> bool:
    timeout = model_of(row).heartbeat_timeout
    return float(row["pause_s"]) > (timeout if row["paused"] == "one follower" else timeout / 2)


@cache
def share_of(conclave: str, model: Model, members: str, fault: str) -> float:
    head = f"{model.lines}\ncluster: {{nodes: {members}}}\nduration: 35s\nsettle: 0s\nnetwork: {{latency: 344us..1019us, transport: tcp}}"
    return mean(had for had, in sweep(head, {"pause": f"faults: [{{at: 15s..19s, {fault}}}]"}, RUNS, HAD_ELECTION, [conclave])["pause"])


def cells(rows: list[Row], conclave: str) -> str:
    """The number of pauses, and the real and the predicted share of those with an election."""
    trials, real = (sum(int(row[column]) for row in rows) for column in ("trials", "elections"))
    predicted = sum(int(row["trials"]) * share_of(conclave, model_of(row), row["members"],
                                                  f"for: {row['pause_s']}s, pause: {SELECTORS[row['paused']]}") for row in rows)
    return f"{trials} | {100 * real / trials:.0f} / {100 * predicted / trials:.0f} |"


def pause_rows(conclave: str) -> list[str]:
    """The table of the page."""
    def case(row: Row) -> tuple[str, ...]:
        return row["paused"], row["system"], row["members"], row["pre_vote"]

    with Path(__file__).with_name("pauses.csv").open(encoding="utf8", newline="") as lines:
        rows = [row for row in csv.DictReader(lines) if not row["system"].startswith("etcd")]
    rows.sort(key=lambda row: (list(SELECTORS).index(row["paused"]), case(row)))
    return [*(f"| {' | '.join(key)} | {cells(list(group), conclave)}" for key, group in groupby(filter(exceeds_timeout, rows), case)),
            f"| control: shorter pauses | | | | {cells([row for row in rows if not exceeds_timeout(row)], conclave)}"]
