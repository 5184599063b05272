"""MongoDB: a replica set of three members, with an election timeout of 2.5 s."""
import importlib
import os
from collections.abc import Callable
from typing import Any

from core import ACTIONS, Cluster, host_at


class MongoDB(Cluster):
    title = "MongoDB"
    programs = {"mongod": "mongodb"}
    trials = dict.fromkeys(ACTIONS, 20)
    stages = {"candidate": r"Starting an election", "leader": r"Election succeeded"}
    writes = True
    election_timeout = 2500  # ms
    delay_limit = 100.0
    period = 2.0  # the heartbeat interval
    rest = 4.0
    shutdown = 0.5  # it would wait 15 s for its clients
    members: dict[str, dict[str, object]] = {}  # what the configuration says about each, besides its address

    def prepare(self) -> None:
        self.driver = importlib.import_module("pymongo")  # `make` works without it
        self.ports = dict(zip(self.servers, self.choose_ports(3)))
        self.clients = {server: self.driver.MongoClient(host_at(port), port, directConnection=True, serverSelectionTimeoutMS=1000,
                                                        socketTimeoutMS=1000 * self.timeout)
                        for server, port in self.ports.items()}
        self.initiated = False

    def start(self, server: str) -> None:
        os.makedirs(self.path(server), exist_ok=True)
        self.launch(server, ["mongod", "--replSet", "trial", "--bind_ip", host_at(self.ports[server]),
                             "--port", str(self.ports[server]),
                             "--dbpath", self.path(server), "--nounixsocket", "--oplogSize", "50",
                             "--wiredTigerCacheSizeGB", "0.25", "--setParameter", "diagnosticDataCollectionEnabled=false"])

    def command(self, server: str, name: str, value: object = 1, database: str = "admin", **more: object) -> Any:
        try:
            return self.clients[server][database].command(name, value, **more)
        except self.driver.errors.PyMongoError:
            return {}

    def leader(self) -> str | None:
        hosts = {server: f"{host_at(port)}:{port}" for server, port in self.ports.items()}
        self.initiated = self.initiated or bool(self.command("n1", "replSetInitiate", {
            "_id": "trial", "settings": {"electionTimeoutMillis": self.election_timeout},
            "members": [{"_id": number, "host": hosts[server], **self.members.get(server, {})}
                        for number, server in enumerate(self.servers)]}))
        found = [self.command(server, "hello") for server in self.servers]
        copies = sum(not hello.get("arbiterOnly") for hello in found)
        if sum(hello.get("secondary", False) for hello in found) != copies - 1:
            return None
        named = {hello.get("primary") for hello in found}
        # Without writes, a restarted member would not choose a member to fetch from.
        return next((server for server, host in hosts.items() if named == {host} and self.insert(server, copies)), None)

    def insert(self, server: str, copies: int | str) -> bool:
        answer = self.command(server, "insert", "trial", "trial", documents=[{}], writeConcern={"w": copies})
        return answer.get("n") == 1 and "writeConcernError" not in answer

    def try_write(self, server: str) -> bool:
        return self.command(server, "hello").get("isWritablePrimary", False) and self.insert(server, "majority")

    def connect(self) -> Callable[[], object]:
        return lambda: self.command("n1", "ping")
