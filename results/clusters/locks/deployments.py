"""A store and its clients, each on a machine of its own. A client that ends starts again after a second."""
import json
import random
import sys
import time
from pathlib import Path

import core
import stores
from network import Network, within
from patroni import postgresql_programs

RESTART_LOOP = ("sh", "-c", 'while :; do "$@"; sleep 1; done', "sh")


class Deployment(core.Cluster):
    """The process `n2/0` runs on the machine n2, and competes for lock 0."""
    store: type[stores.Store]
    loses: str  # a client's line once it knows that it has lost the lock

    def __init__(self, servers: int, clients: int, ttl: int) -> None:
        super().__init__()
        self.ttl = ttl
        self.members = [f"s{number + 1}" for number in range(servers)]
        self.clients = [f"n{number + 1}" for number in range(clients)]

    def server_command(self, server: str) -> list[str]:
        raise NotImplementedError

    def client_command(self, machine: str, lock: int) -> list[str]:
        raise NotImplementedError

    def expect(self, process: str, pattern: str) -> None:
        if self.log.wait_for(pattern, 0, {process}, self.timeout) is None:
            lines = [text for _, writer, text in self.log.lines if writer == process]
            raise TimeoutError("\n".join([f"{process} did not print `{pattern}` within {self.timeout:.0f} s", *lines[-5:]]))

    def start_store(self) -> None:
        self.network = Network(self.members + self.clients)
        self.addresses = self.network.addresses
        for server in self.members:
            self.launch(server, within(self.network.holders[server], *self.server_command(server)))
        for server in self.members:
            self.expect(server, self.store.ready)

    def start_client(self, machine: str, lock: int) -> None:
        self.launch(f"{machine}/{lock}", within(self.network.holders[machine], *RESTART_LOOP, *self.client_command(machine, lock)))

    def start_clients(self, locks: int) -> None:
        """n1 holds each lock, and the others wait in the order of their names."""
        for lock in range(locks):
            time.sleep(random.random())  # so that the clients' ticks are not in step
            self.start_client("n1", lock)
            self.expect(f"n1/{lock}", self.store.holds)
        for machine in self.clients[1:]:
            for lock in range(locks):
                self.start_client(machine, lock)
            time.sleep(2)

    def follower(self) -> str:
        leader = self.wait_until_calm()
        return random.choice([server for server in self.members if server != leader])

    def processes_on(self, machine: str) -> list[int]:
        parents = [process.pid for name, process in self.processes.items() if name.split("/")[0] == machine]
        return [process for parent in parents for process in core.family(parent)]

    def note_fault(self, action: str, machine: str) -> None:
        self.faults.append((core.now(), action, machine))

    def send(self, machine: str, number: int) -> None:
        processes = self.processes_on(machine)
        self.note_fault("signal", machine)
        core.send(processes, number)

    def isolate(self, machine: str) -> None:
        self.network.cut(machine)
        self.note_fault("isolate", machine)

    def crash(self, machine: str) -> None:
        self.isolate(machine)
        core.kill(self.processes_on(machine))


class Etcd(Deployment):
    store = stores.Etcd
    loses = "session expired"

    def server_command(self, server: str) -> list[str]:
        peers = {member: f"http://{self.addresses[member]}:2380" for member in self.members}
        client = f"http://{self.addresses[server]}:2379"
        return ["etcd", "--name", server, "--logger", "zap", "--log-outputs", "stderr",
                "--listen-client-urls", client, "--advertise-client-urls", client,
                "--listen-peer-urls", peers[server], "--initial-advertise-peer-urls", peers[server],
                "--initial-cluster", ",".join(f"{member}={url}" for member, url in peers.items())]

    def client_command(self, machine: str, lock: int) -> list[str]:
        """Like the Go library by default, it sends no gRPC keep-alives."""
        endpoints = ",".join(f"{self.addresses[member]}:2379" for member in random.sample(self.members, len(self.members)))
        return ["etcdctl", "--endpoints", endpoints, "--keepalive-time=0", "lock", "--ttl", str(self.ttl), f"lock{lock}"]

    def leader(self) -> str | None:
        return next((server for _, server, text in reversed(self.log.lines) if "became leader at term" in text), None)


class Consul(Deployment):
    store = stores.Consul
    loses = "Lock lost"

    def server_command(self, server: str) -> list[str]:
        return ["consul", "agent", "-config-file", self.write(server + ".json", json.dumps({
            "server": True, "bootstrap_expect": len(self.members), "node_name": server, "data_dir": self.path(server),
            "bind_addr": self.addresses[server], "client_addr": self.addresses[server], "ports": {"dns": -1, "serf_wan": -1},
            "retry_join": [self.addresses[member] for member in self.members if member != server], "retry_interval": "1s",
            "disable_update_check": True, "performance": {"raft_multiplier": 1}}))]

    def client_command(self, machine: str, lock: int) -> list[str]:
        """Each client of a lock uses another server, and so does each holder."""
        server = self.members[(self.clients.index(machine) + lock) % len(self.members)]
        return ["consul", "lock", f"-http-addr={self.addresses[server]}:8500", "-monitor-retry=0", "-verbose", "-shell=false",
                f"lock{lock}", "sh", "-c", "echo holds; exec sleep 3600"]

    def leader(self) -> str | None:
        return next((server for _, server, text in reversed(self.log.lines) if "entering leader state" in text), None)


class Postgres(Deployment):
    store = stores.Postgres
    loses = "Traceback"
    # Linux's 7200 s and 9 × 75 s, in about the same proportion.
    keep_alive = ("--tcp_keepalives_idle=40", "--tcp_keepalives_count=4", "--tcp_keepalives_interval=1")

    def server_command(self, server: str) -> list[str]:
        """Its shared memory vanishes with its IPC namespace and its folder."""
        stores.create_database(self.folder, server)
        self.write(server + "/pg_hba.conf", "host all postgres all trust\n")
        return ["unshare", "--ipc", "setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups",
                postgresql_programs() + "/postgres", "-D", server, "-h", self.addresses[server], "-p", "5432", "-k", "",
                "--dynamic_shared_memory_type=mmap", *self.keep_alive]

    def client_command(self, machine: str, lock: int) -> list[str]:
        return ["env", "LOCK_STORE=" + self.addresses["s1"], sys.executable, str(Path(__file__).with_name("client.py")),
                "postgres", "5432", str(lock), str(self.ttl)]
