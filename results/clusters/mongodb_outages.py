"""MongoDB's write outages after the loss of a primary. Each case has a cluster of its own, so that they can run side by side."""
import time
from typing import Any

from core import CUT, HOSTS, free_ports, now
from mongodb import MongoDB
from network import Network, within

SECONDS = 45  # from the fault until the client stops
SLOW_WRITE = 1.0  # seconds; a write that takes longer is an outage, as with the default of `workload.timeout`


class Isolated(MongoDB):
    trials = {CUT: 3}
    election_timeout = 10000
    more_columns = ("further_outages", "last_outage_end")
    delay_limit = 250.0  # far too short to cause an outage

    def choose_ports(self, count: int) -> list[int]:
        self.network = Network(self.servers)
        ports = free_ports(count)
        HOSTS.update(zip(ports, self.network.addresses.values()))
        return ports

    def launch(self, server: str, command: list[str], **options: Any) -> None:
        super().launch(server, within(self.network.holders[server], *command), **options)

    def after_first_write(self, server: str, begin: float) -> list[float]:
        further, last_end = 0, now()
        while (start := now()) < begin + SECONDS:
            end = self.first_write(server)
            if end - start > SLOW_WRITE:
                further, last_end = further + 1, end
            time.sleep(max(0, start + 0.1 - now()))
        return [float(further), (last_end - begin) * 1000]


class Frozen(Isolated):
    trials = {"freeze": 3}


class Killed(Isolated):
    trials = {"kill": 3}


class ShortTimeout(Isolated):
    election_timeout = 5000
