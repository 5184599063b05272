"""Patroni: three PostgreSQL servers with the default times, and one etcd server."""
import ctypes
import http.client
import json
import os
import shutil

from core import HOST, Cluster, family, free_ports, host_at


def postgresql_programs() -> str:
    return "/usr/lib/postgresql/" + max(os.listdir("/usr/lib/postgresql"), key=int) + "/bin"


class Patroni(Cluster):
    title = "Patroni"
    trials = {"kill": 30, "stop": 30, "freeze": 30}
    delay_limit = 100.0  # the stages take seconds
    stages = {"key_gone": r"Got response from|Request failed to", "promoted": r"received promote request",
              "leader": r"database system is ready to accept connections"}
    period = 10.0  # loop_wait
    timeout = 120.0
    thaw_after = None  # a leader of 3.0.2 that wakes up can take the key back, and leave broken replicas behind

    def prepare(self):
        ports = free_ports(2 + 2 * len(self.servers))
        self.databases = dict(zip(self.servers, ports[2:5]))
        self.apis = dict(zip(self.servers, ports[5:]))
        self.user = {}
        if os.getuid() == 0:  # PostgreSQL refuses to run as root
            shutil.chown(self.folder, "postgres", "postgres")
            self.user = {"user": "postgres", "group": "postgres", "extra_groups": []}
        self.stores = self.start_store(*ports[:2])
        for server in self.servers:
            self.write(server + ".yml", json.dumps(self.configuration(server, postgresql_programs())))

    def start_store(self, port: int, peer: int) -> list[int]:
        """Returns the ports for its clients."""
        client, own = f"http://{HOST}:{port}", f"http://{HOST}:{peer}"
        self.launch("etcd", ["etcd", "--name", "etcd", "--data-dir", self.path("etcd"),
                             "--logger", "zap", "--log-outputs", "stderr",
                             "--listen-client-urls", client, "--advertise-client-urls", client,
                             "--listen-peer-urls", own, "--initial-advertise-peer-urls", own,
                             "--initial-cluster", "etcd=" + own], **self.user)
        return [port]

    def configuration(self, server, programs):
        """Patroni reads YAML, and JSON is YAML."""
        api, database = (f"{host_at(ports[server])}:{ports[server]}" for ports in (self.apis, self.databases))
        return {
            "scope": "group", "name": server,
            "restapi": {"listen": api, "connect_address": api},
            "etcd3": {"hosts": [f"{host_at(port)}:{port}" for port in self.stores]},
            "bootstrap": {
                "dcs": {"ttl": 30, "loop_wait": 10, "retry_timeout": 10,
                        "postgresql": {"use_pg_rewind": True, "use_slots": True}},
                "initdb": [{"encoding": "UTF8"}, "data-checksums"]},
            "postgresql": {
                "listen": database, "connect_address": database, "bin_dir": programs,
                "data_dir": self.path(server), "pgpass": self.path(server + ".pgpass"),
                "authentication": {"superuser": {"username": "postgres"}, "replication": {"username": "replicator"}},
                "pg_hba": ["local all all trust", f"host all all {HOST}/32 trust",
                           f"host replication all {HOST}/32 trust"],
                "parameters": {"unix_socket_directories": self.folder, "dynamic_shared_memory_type": "mmap",
                               "shared_buffers": "16MB", "max_wal_size": "128MB",
                               "min_wal_size": "32MB"}}}

    def start(self, server):
        self.clean(server)
        self.launch(server, [shutil.which("patroni") or "patroni", self.path(server + ".yml")], **self.user,
                    env={"PATH": "/usr/bin:/bin", "HOME": self.folder, "LANG": "C.UTF-8"})

    def lock(self, server):
        """The lines of PostgreSQL's lock file, which a killed PostgreSQL leaves behind."""
        try:
            with open(self.path(server, "postmaster.pid"), encoding="utf8") as file:
                return file.read().splitlines()
        except OSError:
            return []

    def family(self, server):
        """Patroni and PostgreSQL, which leaves Patroni's family when it starts."""
        found = super().family(server)
        own = family(os.getpid())
        for process in map(int, self.lock(server)[:1]):
            found += [member for member in family(process) if member in own and member not in found]
        return found

    def clean(self, server):
        """Frees the System V memory of a killed PostgreSQL. Memory in use is freed when its last user ends."""
        for line in self.lock(server)[6:7]:
            remove = 0  # IPC_RMID
            ctypes.CDLL(None).shmctl(int(line.split()[1]), remove, None)
            os.remove(self.path(server, "postmaster.pid"))

    def close(self):
        for server in self.servers:
            self.clean(server)
        super().close()

    def ask(self, server, page):
        connection = http.client.HTTPConnection(host_at(self.apis[server]), self.apis[server], timeout=3)
        try:
            connection.request("GET", page)
            return json.load(connection.getresponse())
        finally:
            connection.close()

    def leader(self):
        try:
            members = self.ask("n1", "/cluster")["members"]
            states = [self.ask(server, "/patroni") for server in self.servers]
        except (OSError, ValueError, KeyError, http.client.HTTPException):
            return None
        leaders = [member["name"] for member in members if member["role"] == "leader"]
        replicating = sum(len(state.get("replication", [])) for state in states)
        healthy = all(state.get("state") == "running" for state in states)
        return leaders[0] if len(members) == 3 and len(leaders) == 1 and replicating == 2 and healthy else None

    def connect(self):
        """To etcd, which gets most of Patroni's messages."""
        connection = http.client.HTTPConnection(HOST, self.stores[0], timeout=2)

        def request():
            connection.request("GET", "/version")
            connection.getresponse().read()
        return request
