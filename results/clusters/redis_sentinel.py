"""Redis Sentinel: a master, two replicas and three sentinels, with the times of the example in Redis's manual."""
import re
import shutil
import socket

from core import HOST, Cluster, host_at

# Debian's redis-server is a link to this program. Its package would also start a service.
PROGRAM = shutil.which("redis-server") or "/usr/bin/redis-check-rdb"


class RedisSentinel(Cluster):
    title = "Redis Sentinel"
    delay_limit = 50.0  # a sentinel acts every 52 to 100 ms
    stages = {"seen_down": r"\+sdown master", "agreed": r"\+odown master", "elected": r"\+elected-leader",
              "leader": r"MASTER MODE enabled"}
    options: list[str] = []  # for the Redis servers
    sentinels = ("s1", "s2", "s3")
    period = 2.0  # more than the time between two pings
    thaw_after = 2.0

    def prepare(self):
        names = self.servers + self.sentinels
        self.ports = dict(zip(names, self.choose_ports(len(names))))
        self.master = "n1"
        for sentinel in self.sentinels:
            file = self.write(sentinel + ".conf", f"""port {self.ports[sentinel]}
bind {HOST}
sentinel monitor group {HOST} {self.ports["n1"]} 2
sentinel down-after-milliseconds group 5000
sentinel failover-timeout group 60000
sentinel parallel-syncs group 1
""")
            self.launch(sentinel, ["redis-server", file, "--sentinel"], executable=PROGRAM)

    def start(self, server):
        command = ["redis-server", "--port", str(self.ports[server]), "--bind", HOST, "--save", "", *self.options,
                   "--dir", self.folder, "--dbfilename", server + ".rdb", "--repl-diskless-sync-delay", "0"]
        if server != self.master:
            command += ["--replicaof", f"{HOST} {self.ports[self.master]}"]
        self.launch(server, command, executable=PROGRAM)

    def ask(self, server, command):
        with socket.create_connection((host_at(self.ports[server]), self.ports[server]), 2) as connection:
            connection.sendall(command.encode() + b"\r\nPING\r\n")
            answer = b""
            while not answer.endswith(b"+PONG\r\n"):  # the answer to PING follows the one that we want
                answer += connection.recv(65536) or b"+PONG\r\n"
        return answer.decode()

    def leader(self):
        try:
            masters = {self.ask(sentinel, "SENTINEL get-master-addr-by-name group") for sentinel in self.sentinels}
            masters = {port for answer in masters for port in re.findall(r"\r\n(\d+)\r\n", answer)}
            master = next((server for server in self.servers if masters == {str(self.ports[server])}), None)
            if master is None or not all(self.sees_all(sentinel) for sentinel in self.sentinels):
                return None
            replication = [self.ask(server, "INFO replication") for server in self.servers]
        except OSError:
            return None
        self.master = master
        up = sum("master_link_status:up" in answer for answer in replication)
        return master if up == 2 and "role:master" in replication[self.servers.index(master)] else None

    def sees_all(self, sentinel):
        """A sentinel knows a healthy master, two healthy replicas, and two other sentinels."""
        flags = re.findall(r"\r\nflags\r\n\$\d+\r\n(\S+)\r\n", "".join(
            self.ask(sentinel, f"SENTINEL {what} group") for what in ("master", "replicas", "sentinels")))
        return flags == ["master", "slave", "slave", "sentinel", "sentinel"]

    def connect(self):
        connection = socket.create_connection((HOST, self.ports["n1"]), 2)

        def request():
            connection.sendall(b"PING\r\n")
            connection.recv(100)
        return request


class AtOnce(RedisSentinel):
    """Test of an explanation: a master that stops does not wait for its replicas."""
    trials = {"stop": 30}
    options = ["--shutdown-timeout", "0"]
