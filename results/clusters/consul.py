"""Consul: three servers with the times that its manual recommends for production."""
import http.client
import json
from collections.abc import Callable

from core import ACTIONS, HOST, Cluster, ask, free_ports, host_at, idle_request

# `stale`: a request to the other survivor failed, on a connection from before its restart.
RAFT_STAGES = {"candidate": r"entering candidate state",
               "stale": r"failed to make request\w*Vote RPC.*Voter (?!OLD).*(EOF|broken pipe|reset)",
               "leader": r"entering leader state"}


class Consul(Cluster):
    title = "Consul"
    programs = {"consul": "consul"}
    trials = dict.fromkeys(ACTIONS, 30)
    stages = RAFT_STAGES
    writes = True
    delay_limit = 50.0
    rest = 4.0

    def name_in_log(self, server: str) -> str:
        return "00000000-0000-0000-0000-00000000000" + server[1]

    def prepare(self) -> None:
        free = iter(free_ports(9))
        self.ports = {server: {use: next(free) for use in ("http", "server", "serf_lan")} for server in self.servers}
        for server, ports in self.ports.items():
            self.write(server + ".json", json.dumps({
                "server": True, "bootstrap_expect": 3, "node_name": server, "node_id": self.name_in_log(server),
                "data_dir": self.path(server), "bind_addr": HOST, "ports": {**ports, "dns": -1, "serf_wan": -1},
                "retry_join": [f"{HOST}:{other['serf_lan']}" for other in self.ports.values() if other != ports],
                "retry_interval": "1s", "disable_update_check": True, "performance": {"raft_multiplier": 1},
                "autopilot": {"cleanup_dead_servers": False}}, indent=1))  # every trial begins with three voters

    def start(self, server: str) -> None:
        self.launch(server, ["consul", "agent", "-config-file", self.path(server + ".json")])

    def leader(self) -> str | None:
        named = {ask(ports["http"], "GET", "/v1/status/leader") for ports in self.ports.values()}
        return next((server for server, ports in self.ports.items()
                     if named == {f"{host_at(ports['server'])}:{ports['server']}"}), None)

    def try_write(self, server: str) -> bool:
        return ask(self.ports[server]["http"], "PUT", "/v1/kv/trial", 1) is True

    def connect(self) -> Callable[[], None]:
        return idle_request(http.client.HTTPConnection(HOST, self.ports["n1"]["http"], timeout=2), "/v1/status/leader")
