"""etcd, by itself and as the store of other systems."""
from base64 import b64decode, b64encode
from typing import Any

import etcd
from core import ask, host_at
from drill import Procedure, Trial, bring_up, drill, eventually, kill, others, own_address, require, stop
from ledger import Ledger


class Etcd(Ledger, etcd.Etcd):
    layout = "own addresses"
    has_wal_dir = True
    token = "first"
    prefix = ""  # of the directories that the members use now

    def prepare(self) -> None:
        super().prepare()
        for number, server in enumerate(self.servers, 11):
            port = int(self.peers[server].rsplit(":", 1)[1])
            self.peers[server] = f"http://{own_address(number, port, self.clients[server])}:{port}"
        self.configure()

    def data_dir(self, server: str) -> str:
        return self.path(f"{self.prefix}data-{server}")

    def wal_dir(self, server: str) -> str:
        return self.path(f"{self.prefix}wal-{server}") if self.has_wal_dir else self.data_dir(server) + "/member/wal"

    def configure(self) -> None:
        for server in self.servers:
            self.write(server + ".yml", f"""name: {server}
data-dir: {self.data_dir(server)}
listen-client-urls: {self.url(server)}
advertise-client-urls: {self.url(server)}
listen-peer-urls: {self.peers[server]}
initial-advertise-peer-urls: {self.peers[server]}
initial-cluster: {self.members()}
initial-cluster-token: {self.token}
heartbeat-interval: 100
pre-vote: true
enable-grpc-gateway: true # a file of 3.4 has it off by default
""" + f"wal-dir: {self.wal_dir(server)}\n" * self.has_wal_dir)

    def files(self) -> list[str]:
        return [self.path(server + ".yml") for server in self.servers]

    def start(self, server: str, data: str | None = None) -> None:
        self.launch(server, ["etcd", "--config-file", server + ".yml"])

    def url(self, server: str) -> str:
        return f"http://{host_at(self.clients[server])}:{self.clients[server]}"

    def store_value(self, server: str, key: str, value: str | None) -> bool:
        pair = {name: b64encode(text.encode()).decode() for name, text in (("key", key), ("value", value)) if text}
        return ask(self.clients[server], "POST", "/v3/kv/" + ("put" if value else "deleterange"), pair) is not None

    def pairs(self, server: str) -> list[Any]:
        """With their revisions, which show a write that was applied twice."""
        request = {"key": "AA==", "range_end": "AA==", "serializable": True}
        return (ask(self.clients[server], "POST", "/v3/kv/range", request) or {}).get("kvs", [])

    def revision(self) -> int:
        answer: Any = eventually(lambda: ask(self.clients["n1"], "POST", "/v3/kv/range", {"key": "AA=="}), "etcd answers")
        return int(answer["header"]["revision"])

    def content(self, server: str) -> dict[str, str]:
        return {b64decode(pair["key"]).decode(): b64decode(pair["value"]).decode() for pair in self.pairs(server)}

    def lose_quorum(self) -> str:
        """Kills the leader and a follower. Returns the survivor."""
        survivor = others(self, self.wait_until_calm())[0]
        kill(self, *others(self, survivor))
        return survivor

    def start_in_new_directories(self) -> None:
        self.prefix = "new-"
        self.configure()
        for server in self.servers:
            self.start(server)

    def restore(self, procedure: Procedure, pairs: list[Any]) -> None:
        """`pairs` are those of the survivor."""
        step, self.prefix = procedure.step("Restore the same snapshot"), "new-"
        for server in self.servers:
            step.run(FILE="snapshot.db", NEW_DIR=self.data_dir(server), NEW_WAL_DIR=self.wal_dir(server), NAME=server,
                     PEER_URL=self.peers[server], MEMBERS=self.members())
        step = procedure.step("and also `wal-dir`")
        self.start_in_new_directories()
        step.until(lambda output: all(url in output for url in self.peers.values()), "all are members", URL=self.url("n1"))
        self.wait_until_calm()
        require(pairs and all(self.pairs(server) == pairs for server in self.servers), "keys or their revisions have changed")


class OneDirectory(Etcd):
    has_wal_dir = False


def new_store() -> Etcd:
    store = Etcd()
    bring_up(store)
    store.wait_until_calm()
    return store


@drill("etcd", "lost_quorum", "two of three members are lost", Etcd)
def lost_quorum(trial: Trial, cluster: Etcd) -> None:
    procedure = trial.procedure("lost_quorum")
    cluster.write_history("n1", cluster.servers)
    survivor = cluster.lose_quorum()
    procedure.sign.shows("etcdserver: no leader", URL=cluster.url(survivor))
    require(not cluster.put(survivor, "refused"), "the survivor takes writes")
    pairs = eventually(lambda: cluster.pairs(survivor), "the survivor shows its keys")
    procedure.step("Take a snapshot").run(URL=cluster.url(survivor), FILE="snapshot.db")
    procedure.step("stop all members")
    stop(cluster, survivor)
    cluster.restore(procedure, pairs)
    cluster.verify(trial, "n1", cluster.servers)


@drill("etcd", "lost_quorum", "two of three members are lost", OneDirectory)
def without_wal_dir(trial: Trial, cluster: Etcd) -> None:
    lost_quorum(trial, cluster)
