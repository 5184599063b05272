"""The four stores: one server of each, and the command of a client that competes for a lock."""
import json
import os
import re
import shutil
import signal
import subprocess
import sys
from pathlib import Path
from typing import Any

from core import HOST, Cluster, free_ports
from patroni import postgresql_programs
from redis_sentinel import PROGRAM as REDIS

SERVER = "server"
CONNECTIONS_MAX = 1000


class Store(Cluster):
    servers = (SERVER,)
    name: str  # in the samples
    ttl: int  # seconds
    period: float  # seconds between two renewals
    ready: str  # the server's log line once it takes clients
    holds = "^holds"  # a client's line once it has the lock

    def __init__(self) -> None:
        super().__init__()
        self.port = free_ports(1)[0]

    def client(self, lock: int) -> list[str]:
        return [sys.executable, str(Path(__file__).with_name("client.py")), self.name, str(self.port), str(lock), str(self.ttl)]

    def leader(self) -> str | None:
        return SERVER if self.log.wait_for(self.ready, 0, {SERVER}, 0) else None

    def version(self) -> str:
        server = self.processes[SERVER]
        printed = subprocess.check_output([server.args[0], "--version"], executable=f"/proc/{server.pid}/exe", text=True)
        return str(re.findall(r"\d+\.[\d.]+", printed)[0])


class Etcd(Store):
    name = "etcd"
    ttl = 10
    period = 3.5  # a third of the TTL, on the client's tick of 0.5 s
    ready = "serving client traffic"
    holds = r"^lock\d+/"

    def start(self, server: str) -> None:
        client, peer = f"http://{HOST}:{self.port}", f"http://{HOST}:{free_ports(1)[0]}"
        self.launch(server, ["etcd", "--name", server, "--logger", "zap", "--log-outputs", "stderr",
                             "--listen-client-urls", client, "--advertise-client-urls", client,
                             "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                             "--initial-cluster", f"{server}={peer}"])

    def client(self, lock: int) -> list[str]:
        return ["etcdctl", "--endpoints", f"{HOST}:{self.port}", "lock", "--ttl", str(self.ttl), f"lock{lock}"]


class Consul(Store):
    name = "consul"
    programs = {"consul": "consul"}
    ttl = 15  # `consul lock` has no option for it
    period = 7.5
    ready = "Synced node info"

    def start(self, server: str) -> None:
        raft, gossip = free_ports(2)
        configuration = self.write("consul.json", json.dumps({
            "server": True, "bootstrap": True, "node_name": server, "data_dir": self.path(server),
            "bind_addr": HOST, "client_addr": HOST, "disable_update_check": True,
            "ports": {"http": self.port, "server": raft, "serf_lan": gossip, "dns": -1, "serf_wan": -1},
            "performance": {"raft_multiplier": 1}, "limits": {"http_max_conns_per_client": CONNECTIONS_MAX}}))
        self.launch(server, ["consul", "agent", "-config-file", configuration])

    def client(self, lock: int) -> list[str]:
        return ["consul", "lock", f"-http-addr={HOST}:{self.port}", "-monitor-retry=0", "-shell=false", f"lock{lock}",
                "sh", "-c", "echo holds; exec sleep 3600"]


class Redis(Store):
    name = "redis"
    ttl = 6
    period = 2.0
    ready = "Ready to accept connections"

    def start(self, server: str) -> None:
        self.launch(server, ["redis-server", "--bind", HOST, "--port", str(self.port), "--save", ""], executable=REDIS)


def create_database(folder: str, name: str) -> dict[str, Any]:
    """Returns the options of Popen with which its server must run."""
    user: dict[str, Any] = {}
    if os.getuid() == 0:  # PostgreSQL refuses to run as root
        shutil.chown(folder, "postgres", "postgres")
        user = {"user": "postgres", "group": "postgres", "extra_groups": []}
    subprocess.run([postgresql_programs() + "/initdb", "--auth=trust", "--username=postgres", "--no-locale", name],
                   cwd=folder, stdout=subprocess.DEVNULL, check=True, **user)
    return user


class Postgres(Store):
    name = "postgres"
    ttl = 6
    period = 2.0
    ready = "ready to accept connections"

    def start(self, server: str) -> None:
        user = create_database(self.folder, server)
        self.launch(server, [postgresql_programs() + "/postgres", "-D", server, "-h", HOST, "-p", str(self.port), "-k", "",
                             "-N", str(CONNECTIONS_MAX)], **user)

    def close(self) -> None:
        """A killed server would leave its shared memory behind."""
        if SERVER in self.processes:
            self.processes[SERVER].send_signal(signal.SIGQUIT)
            self.wait_for_end(SERVER)
        super().close()


STORES = {store.name: store for store in (Etcd, Consul, Redis, Postgres)}
