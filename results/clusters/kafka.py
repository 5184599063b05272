"""Kafka with KRaft: three controllers with the default times, and no brokers."""
import socket
import struct
import subprocess
from collections.abc import Callable

from core import CUT
from java import JavaCluster, exchange

PORT = 9093
API_VERSIONS = struct.pack(">hhih", 18, 0, 1, -1)
DESCRIBE_QUORUM = struct.pack(">hhihx", 55, 0, 1, -1) + b"\x02\x13__cluster_metadata\x02" + bytes(7)


class Kafka(JavaCluster):
    title = "Kafka with KRaft"
    profiles = ("kafka",)
    stages = {"prospective": r"Completed transition to Prospective", "candidate": r"Completed transition to Candidate",
              "leader": r"Completed transition to Leader\("}
    ready = r"Kafka Server started"
    period = 1.0  # twice the time between the records of an idle leader
    rest = 2.0
    settings = ""  # further lines of server.properties

    def prepare(self) -> None:
        super().prepare()
        voters = ",".join(f"{server[1:]}@{self.addresses[server]}:{PORT}" for server in self.servers)
        for server in self.servers:
            settings = self.write(server + ".properties", f"""process.roles=controller
node.id={server[1:]}
controller.quorum.voters={voters}
controller.listener.names=CONTROLLER
listeners=CONTROLLER://{self.addresses[server]}:{PORT}
log.dirs={self.path(server)}
{self.settings}""")
            subprocess.run(self.java(self.profiles[0], "kafka.tools.StorageTool", "format", "--config", settings,
                                     "--cluster-id", "Y29uY2xhdmUtY2x1c3Rlcg"), check=True, stdout=subprocess.DEVNULL)

    def start(self, server: str) -> None:
        self.launch_java(server, self.profiles[0], "kafka.Kafka", self.path(server + ".properties"))

    def trial(self, action: str) -> list[float | None]:
        """A new Java process is slow in its first election. So after a restart, one election passes unmeasured."""
        if self.faults and self.faults[-1][1] in ("kill", "stop"):
            super().trial("freeze")
        return list(super().trial(action))

    def quorum(self, server: str) -> tuple[int, list[int]] | None:
        """The high watermark, and where the log of each voter ends. None if the server does not lead."""
        with socket.create_connection((self.addresses[server], PORT), 2) as connection:
            answer = exchange(connection, DESCRIBE_QUORUM).partition(b"__cluster_metadata")[2]
        if not answer:
            return None
        error, _, _, committed, count = struct.unpack_from(">5xhiiqB", answer)
        ends = [struct.unpack_from(">4xq", answer, 24 + 13 * voter)[0] for voter in range(count - 1)]
        return None if error else (committed, ends)

    def is_followed_by_all(self, server: str) -> bool:
        """Whether the server leads, and every voter has all committed records."""
        quorum = self.quorum(server)
        return quorum is not None and min(quorum[1]) >= quorum[0] - 1 >= 0  # a record can be on its way

    def leader(self) -> str | None:
        if not self.all_have_started():
            return None
        try:
            return next((server for server in self.servers if self.is_followed_by_all(server)), None)
        except OSError:
            return None

    def connect(self) -> Callable[[], object]:
        connection = socket.create_connection((self.addresses["n1"], PORT), 2)
        return lambda: exchange(connection, API_VERSIONS)


class Settled41(Kafka):
    """As if each fault were the first after a long time: the connections between followers have closed, and
    UpdateRaftVoter is over."""
    settings = "connections.max.idle.ms=2500\n"  # longer than any silence within a failover
    trials = dict.fromkeys(("kill", "freeze", CUT), 20)
    rest = 3.0
    period = 0.5
    thaw_after = 0.2
    heal_after = 0.2


class Settled40(Settled41):
    profiles = ("kafka_4_0",)


class Memory41(Kafka):
    trials = {"freeze": 25, CUT: 25}  # no kills: a Java machine that starts would disturb the other three clusters


class Disk41(Memory41):
    data_in = "/var/tmp"


class Memory40(Memory41):
    profiles = Settled40.profiles


class Disk40(Memory40):
    data_in = Disk41.data_in
