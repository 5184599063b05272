"""Vault with integrated storage: three servers with the times that its manual recommends for production."""
import http.client
import os
from collections.abc import Callable
from typing import Any

from consul import RAFT_STAGES
from core import ACTIONS, HOST, Cluster, ask, free_ports, host_at, idle_request


class Vault(Cluster):
    title = "Vault"
    programs = {"vault": "vault"}
    trials = dict.fromkeys(ACTIONS, 20)
    stages = RAFT_STAGES
    writes = True
    delay_limit = 50.0
    rest = 7.0  # the longer timeouts of a restarted server are over

    def prepare(self) -> None:
        free = free_ports(6)
        self.ports = dict(zip(self.servers, free))
        self.key = self.token = ""
        for (server, port), peer_port in zip(self.ports.items(), free[3:]):
            os.mkdir(self.path(server))
            join = "" if server == "n1" else f'retry_join {{ leader_api_addr = "http://{HOST}:{free[0]}" }}'
            self.write(server + ".hcl", f"""disable_mlock = true
api_addr = "http://{HOST}:{port}"
cluster_addr = "https://{HOST}:{peer_port}"
listener "tcp" {{
  address = "{HOST}:{port}"
  cluster_address = "{HOST}:{peer_port}"
  tls_disable = true
}}
storage "raft" {{
  path = "{self.path(server)}"
  node_id = "{server}"
  performance_multiplier = 1
  {join}
}}
""")

    def start(self, server: str) -> None:
        """Vault logs the names of its environment variables, so it gets none of this machine's own."""
        self.launch(server, ["vault", "server", "-config", self.path(server + ".hcl")],
                    env={"HOME": self.folder, "LANG": "C.UTF-8", "PATH": os.environ["PATH"]})

    def call(self, server: str, method: str, path: str, body: object = None) -> Any:
        return ask(self.ports[server], method, "/v1/" + path, body, self.token, timeout=30) or {}

    def unseal(self) -> None:
        if not self.key and (made := self.call("n1", "PUT", "sys/init", {"secret_shares": 1, "secret_threshold": 1})):
            self.key, self.token = made["keys"][0], made["root_token"]
        for server in self.servers:
            if self.key and self.call(server, "GET", "sys/seal-status").get("sealed"):
                self.call(server, "PUT", "sys/unseal", {"key": self.key})

    def leader(self) -> str | None:
        named = {self.call(server, "GET", "sys/leader").get("leader_address") for server in self.servers}
        for server, port in self.ports.items():
            if named == {f"http://{host_at(port)}:{port}"} and (raft := self.call(server, "GET", "sys/storage/raft/configuration")):
                return server if sum(member["voter"] for member in raft["data"]["config"]["servers"]) == 3 else None
        self.unseal()
        return None

    def try_write(self, server: str) -> bool:
        """A server that is not active yet would pass the request on to the old leader."""
        return (ask(self.ports[server], "GET", "/v1/sys/health") is not None
                and ask(self.ports[server], "PUT", "/v1/cubbyhole/trial", {"a": 1}, self.token) is not None)

    def connect(self) -> Callable[[], None]:
        return idle_request(http.client.HTTPConnection(HOST, self.ports["n1"], timeout=2), "/v1/sys/init")
