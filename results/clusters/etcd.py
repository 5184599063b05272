"""etcd: three servers with the default times."""
import http.client

from core import ACTIONS, HOST, Cluster, ask, free_ports, idle_request


class Etcd(Cluster):
    title = "etcd"
    stages = {"candidate": r"became candidate at term", "leader": r"became leader at term"}
    period = 0.1  # the heartbeat interval
    thaw_after = 0.5
    flags: tuple[str, ...] = ()

    def prepare(self):
        ports = free_ports(2 * len(self.servers))
        self.clients = dict(zip(self.servers, ports))
        self.peers = {server: f"http://{HOST}:{port}" for server, port in zip(self.servers, ports[3:])}

    def start(self, server, data=None):
        client = f"http://{HOST}:{self.clients[server]}"
        self.launch(server, [
            "etcd", "--name", server, "--data-dir", data or self.path(server), *self.flags,
            "--logger", "zap", "--log-outputs", "stderr",
            "--listen-client-urls", client, "--advertise-client-urls", client,
            "--listen-peer-urls", self.peers[server], "--initial-advertise-peer-urls", self.peers[server],
            "--initial-cluster", self.members()])

    def members(self) -> str:
        return ",".join(f"{name}={url}" for name, url in self.peers.items())

    def status(self, server):
        return ask(self.clients[server], "POST", "/v3/maintenance/status", {})

    def leader(self):
        found = {server: self.status(server) for server in self.servers}
        if None in found.values():
            return None
        if len({(status.get("leader"), status.get("raftIndex")) for status in found.values()}) != 1:
            return None
        return next((server for server, status in found.items()
                     if status.get("leader") == status["header"]["member_id"]), None)

    def connect(self):
        return idle_request(http.client.HTTPConnection(HOST, self.clients["n1"], timeout=2), "/version")


class Writes(Etcd):
    trials = dict.fromkeys(ACTIONS, 20)
    delay_limit = 50.0
    writes = True

    def try_write(self, server: str) -> bool:
        return ask(self.clients[server], "POST", "/v3/kv/put", {"key": "YQ==", "value": "YQ=="}) is not None
