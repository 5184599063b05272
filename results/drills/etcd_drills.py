"""etcd, by itself and as the store of other systems."""
from base64 import b64decode, b64encode

import etcd
from core import HOST, ask
from drill import KEYS, Procedure, Trial, bring_up, drill, eventually, kill, others, require, stop


class Etcd(etcd.Etcd):
    def url(self, server: str) -> str:
        return f"http://{HOST}:{self.clients[server]}"

    def put(self, server: str, key: str) -> bool:
        return ask(self.clients[server], "POST", "/v3/kv/put", {"key": b64encode(key.encode()).decode()}) is not None

    def fill(self) -> None:
        for key in KEYS:
            eventually(lambda: self.put("n1", key), "etcd takes a write")

    def keys(self, server: str) -> list[str]:
        answer = ask(self.clients[server], "POST", "/v3/kv/range", {"key": "AA==", "range_end": "AA==", "keys_only": True})
        return [b64decode(pair["key"]).decode() for pair in (answer or {}).get("kvs", [])]

    def lose_quorum(self) -> str:
        """Kills the leader and a follower. Returns the survivor."""
        survivor = others(self, self.wait_until_calm())[0]
        kill(self, *others(self, survivor))
        return survivor

    def restore(self, procedure: Procedure) -> None:
        step = procedure.step("Restore the same file")
        for server in self.servers:
            step.run(FILE="snapshot.db", NEW_DIR=self.path("new-" + server), NAME=server, PEER_URL=self.peers[server],
                     MEMBERS=self.members())
        step = procedure.step("start all members")
        for server in self.servers:
            self.start(server, self.path("new-" + server))
        step.until(lambda output: all(url in output for url in self.peers.values()), "all are members", URL=self.url("n1"))
        self.wait_until_calm()
        eventually(lambda: self.put("n1", "afterwards"), "etcd takes a write")
        require(all("afterwards" in self.keys(server) for server in self.servers), "the members are separate clusters")


def new_store() -> Etcd:
    store = Etcd()
    bring_up(store)
    store.wait_until_calm()
    return store


@drill("etcd", "lost_quorum", "two of three members are lost", Etcd)
def lost_quorum(trial: Trial, cluster: Etcd) -> None:
    procedure = trial.procedure("lost_quorum")
    cluster.fill()
    survivor = cluster.lose_quorum()
    procedure.sign.shows("etcdserver: no leader", URL=cluster.url(survivor))
    require(not cluster.put(survivor, "refused"), "the survivor takes writes")
    procedure.step("Save what is left").run(URL=cluster.url(survivor), FILE="snapshot.db")
    procedure.step("stop all members")
    stop(cluster, survivor)
    cluster.restore(procedure)
    trial.keeps(cluster.keys("n3"), KEYS, "keys")
