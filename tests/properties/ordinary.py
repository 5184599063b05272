"""Scenarios as people write them: usual timeouts, and one to three common faults.

Every fault ends, and the run lasts long enough to recover.
"""
from dataclasses import dataclass
from random import Random

from runs import MS, Json, time

MODELS = ["raft", "bully", "lease", "lock", "etcd", "kubernetes", "mongodb", "zookeeper", "kafka"]
TIMEOUTS: dict[str, float] = {"etcd": 1, "kubernetes": 15, "mongodb": 10, "zookeeper": 10, "kafka": 2}
SPREADS = {"raft": 2, "etcd": 2, "mongodb": 1.15}  # the longest random timeout, as a multiple of the shortest
WITH_STORE = ("lease", "lock", "kubernetes")


@dataclass(frozen=True)
class Facts:
    """What a checker must know of a scenario. Times are in nanoseconds."""
    model: str
    needs: str
    timeout: int
    longest_timeout: int
    calm_until: int
    interval: int


def fault(r: Random, model: str) -> Json:
    who = r.choice(["leader"] * 4 + ["follower", "random"])
    peer = "store" if model in WITH_STORE else "follower"
    scopes: list[Json] = [{}, {"of": who}]
    scope = r.choice(scopes)
    faults: list[Json] = [
        {"crash": r.choice([who] * 5 + [peer])},
        {"pause": who},
        {"partition": r.choice(["halves", "majority", [["leader", "follower"]]])},
        {"isolate": who},
        {"block": r.choice([{"from": who, "to": "all"}, {"from": "all", "to": who},
                            {"from": "leader", "to": peer}, {"from": peer, "to": "leader"}])},
        {"loss": r.choice(["2%", "5%", "10%", "20%", "30%"]), **scope},
        {"latency": r.choice(["50ms", "100ms..300ms", "200ms", "400ms", "1s"]), **scope},
        r.choice([{"disk_stall": "store" if model in WITH_STORE else who}, {"slow": who, "by": "20x"}]),
    ]
    return r.choice(faults)


def draw(seed: int) -> tuple[Json, Facts]:
    r = Random(seed)
    model = MODELS[seed % len(MODELS)]
    nodes = r.choice([3, 3, 3, 5, 5, 5, 4, 7])
    s: Json = {"seed": seed, "cluster": {"nodes": nodes}, "disk": {"sync": "2ms"},
               "network": {"latency": r.choice(["0.2ms..1ms", "1ms..5ms", "5ms..15ms"])}}
    needs = "store" if model in WITH_STORE else "majority"
    if model in TIMEOUTS:
        timeout, s["system"] = TIMEOUTS[model], model
    else:
        timeout = r.choice([5.0, 15.0] if model in WITH_STORE else [0.3, 1, 2])
        s.update(algorithm=model, failure_timeout=time(timeout))
        s["network"].update(r.choice([{}, {}, {"transport": "tcp"}]))
    if model == "raft":
        s["raft"] = dict.fromkeys(["pre_vote", "check_quorum"], r.random() < 0.5)
    if model == "bully":
        s["bully"] = {"require_majority": r.random() < 0.3}
        needs = "majority" if s["bully"]["require_majority"] else "nobody"
    interval = min(timeout / 15, 0.4)
    s["workload"] = {"interval": time(interval), "guard": "auto"}
    if (model in WITH_STORE or model == "bully") and r.random() < 0.3:
        s["workload"]["guard"] = "fencing"
    at, end, s["faults"] = 5 * timeout, 0.0, []
    for _ in range(r.randint(1, 3)):
        at += r.uniform(0, 2) * timeout
        # After a fault of about one timeout, the leader's return races with the election.
        timeouts = r.uniform(0.6, 1.2) if r.random() < 0.5 else r.choice([0.5, 1.5, 3, 5, 10, 20])
        lasts = min(60, timeout * timeouts)
        s["faults"].append({"at": time(at), "for": time(lasts), **fault(r, model)})
        end = max(end, at + lasts)
        at += r.choice([lasts / 2, lasts + 4 * timeout, lasts + 4 * timeout])
    s["duration"] = time(end + 8 * timeout + 5)
    return s, Facts(model, needs, timeout=round(timeout * 1000) * MS,
                    longest_timeout=round(timeout * SPREADS.get(model, 1) * 1000) * MS,
                    calm_until=round(5 * timeout * 1000) * MS, interval=round(interval * 1000) * MS)
