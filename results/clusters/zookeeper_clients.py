"""Programs that elect their leader through one ZooKeeper server: Kafka 3.9, and Curator's LeaderLatch."""
import json
import os
import re
import socket
import struct
import subprocess
from collections.abc import Callable

from java import HERE, JavaCluster, exchange, jars

PORT = 2181
GET_DATA, GET_CHILDREN, PING = 4, 8, 11


class ZooKeeperClients(JavaCluster):
    other_machines = ("zookeeper",)
    tick = 2000
    period = 2.0  # a tick, and the time between two pings

    def prepare(self) -> None:
        super().prepare()
        self.store = f"{self.addresses['zookeeper']}:{PORT}"
        self.session: socket.socket | None = None
        settings = self.write("zoo.cfg", f"tickTime={self.tick}\ndataDir={self.path('zookeeper')}\nclientPort={PORT}\n"
                              "admin.enableServer=false\n")
        self.launch_java("zookeeper", "kafka_zookeeper", "org.apache.zookeeper.server.ZooKeeperServerMain", settings)
        if not self.log.wait_for("checkIntervalMs", 0, {"zookeeper"}, self.timeout):
            raise TimeoutError(f"ZooKeeper did not start within {self.timeout} s")

    def ask(self, operation: int, path: str = "") -> bytes:
        """ZooKeeper's answer, without its header."""
        try:
            if not self.session:
                self.session = socket.create_connection((self.addresses["zookeeper"], PORT), 2)
                exchange(self.session, struct.pack(">iqiqi16x", 0, 0, 20 * self.tick, 0, 16))
            body = struct.pack(">i", len(path)) + path.encode() + b"\0" if path else b""
            answer = exchange(self.session, struct.pack(">ii", 1, operation) + body)
        except OSError:
            self.session = None
            raise
        if any(answer[12:16]):
            raise FileNotFoundError(path)
        return answer[16:]

    def data(self, path: str) -> str:
        answer = self.ask(GET_DATA, path)
        return answer[4:4 + int.from_bytes(answer[:4], "big")].decode()

    def children(self, path: str) -> list[str]:
        return [name.decode() for name in re.findall(rb"(?s)\0\0\0.([^\0]+)", self.ask(GET_CHILDREN, path)[4:])]

    def holder(self) -> str | None:
        """The leader according to ZooKeeper, if all servers have registered."""
        raise NotImplementedError

    def leader(self) -> str | None:
        try:
            return self.holder() if self.all_have_started() else None
        except OSError:
            return None

    def connect(self) -> Callable[[], object]:
        return lambda: self.ask(PING)


class KafkaZooKeeper(ZooKeeperClients):
    title = "Kafka with ZooKeeper"
    profiles = ("kafka_zookeeper",)
    stages = {"leader": r"successfully elected as the controller"}
    ready = r"\[KafkaServer id=\d+\] started"

    def prepare(self) -> None:
        super().prepare()
        for server in self.servers:
            self.write(server + ".properties", f"""\
broker.id={server[1:]}
listeners=PLAINTEXT://{self.addresses[server]}:9092
log.dirs={self.path(server)}
log.cleaner.dedupe.buffer.size=2097152
zookeeper.connect={self.store}
zookeeper.session.timeout.ms=6000
""")

    def start(self, server: str) -> None:
        self.launch_java(server, "kafka_zookeeper", "kafka.Kafka", self.path(server + ".properties"))

    def holder(self) -> str | None:
        is_complete = len(self.children("/brokers/ids")) == len(self.servers)
        return f"n{json.loads(self.data('/controller'))['brokerid']}" if is_complete else None


class Curator(ZooKeeperClients):
    title = "Curator"
    profiles = ("curator", "kafka_zookeeper")
    stages = {"leader": r"INFO is the leader"}
    ready = r"INFO has started"
    tick = 1000
    session_timeout = "4000"
    period = 4.0  # four ticks, and three times the time between two pings

    def prepare(self) -> None:
        subprocess.run(["javac", "--release", "25", "-proc:none", "-cp", jars("curator"), "-d", self.folder,
                        os.path.join(HERE, "Latch.java")], check=True)
        super().prepare()

    def start(self, server: str) -> None:
        self.launch_java(server, "curator", "Latch", self.store, self.session_timeout, server)

    def holder(self) -> str | None:
        queue = [self.data("/latch/" + node) for node in sorted(self.children("/latch"), key=lambda node: node[-10:])]
        return queue[0] if sorted(queue) == list(self.servers) else None
