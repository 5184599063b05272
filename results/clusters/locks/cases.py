"""Faults of machines, of the network and of the store's servers: each for a real deployment, and for its model."""
import time
from collections.abc import Callable
from pathlib import Path
from signal import SIGKILL, SIGSTOP
from typing import NamedTuple

from deployments import Consul, Deployment, Etcd, Postgres

TRIALS = Path(__file__).resolve().with_name("cases.csv")


class Case(NamedTuple):
    title: str
    deployment: type[Deployment]
    inject: Callable[[Deployment], None]
    steps: str  # the same fault in a scenario
    ttl: int
    watched: int  # seconds from the first fault
    servers: int = 1
    clients: int = 2
    locks: int = 1
    latency_ms: int = 0
    kills_holder: bool = False


def reboot_holder(real: Deployment) -> None:
    real.crash("n1")
    time.sleep(5)
    real.network.boot("n1")
    real.network.heal()
    real.start_client("n1", 0)


def lose_first_waiter(real: Deployment) -> None:
    real.crash("n2")
    time.sleep(1)
    real.send("n1", SIGKILL)


def block_holder(real: Deployment) -> None:
    real.network.block("n1", "s1")
    real.note_fault("block", "n1")


def fail_over_during_delay(real: Deployment) -> None:
    """The session expires 22.5 to 30 s after the kill, and the delay lasts 15 s."""
    leader = real.wait_until_calm()
    real.send("n1", SIGKILL)
    time.sleep(34)
    real.send(leader, SIGKILL)


CASES = {
    "consul-lost-leader": Case("the leading server's machine is lost", Consul, lambda real: real.crash(real.wait_until_calm()),
                               "{crash: store_leader}", ttl=15, watched=70, servers=3, clients=3, locks=3),
    "consul-lost-follower": Case("another server's machine is lost", Consul, lambda real: real.crash(real.follower()),
                                 "{crash: FOLLOWER}", ttl=15, watched=55, servers=3, clients=3, locks=3),
    "consul-delay-failover": Case("holder killed; store failover 34 s later", Consul, fail_over_during_delay,
                                  "{kill: n1}, {wait: 34s}, {kill: store_leader}", ttl=15, watched=60, servers=3, clients=3,
                                  kills_holder=True),
    "consul-one-way": Case("the holder cannot send", Consul, block_holder, "{block: {from: n1, to: store}}", ttl=15, watched=55),
    "postgres-reboot": Case("the holder's machine reboots in 5 s", Postgres, reboot_holder, "{crash: n1, for: 5s}",
                            ttl=0, watched=50, kills_holder=True),
    "postgres-lost-waiter": Case("first waiter's machine lost; holder killed 1 s later", Postgres, lose_first_waiter,
                                 "{crash: n2}, {wait: 1s}, {kill: n1}", ttl=6, watched=15, clients=3, kills_holder=True),
    "etcd-frozen-member": Case("a follower of the store freezes", Etcd, lambda real: real.send(real.follower(), SIGSTOP),
                               "{pause: FOLLOWER}", ttl=10, watched=25, servers=3, locks=6),
    "etcd-far-store": Case("holder isolated; latency 70 ms", Etcd, lambda real: real.isolate("n1"), "{isolate: n1}",
                           ttl=10, watched=15, locks=6, latency_ms=70),
}
