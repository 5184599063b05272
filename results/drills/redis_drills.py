"""Redis Sentinel."""
import os
import re
import shutil

import drivers
from core import free_ports, host_at
from drill import Procedure, Step, Trial, drill, eventually, kill, own_address, require
from ledger import Ledger

ADVICE = "min-replicas-to-write 1\nmin-replicas-max-lag 3\n"  # of `review`, for a down-after-milliseconds of 5000
NEEDS_BOTH = "min-replicas-to-write=2"  # with this, `review` meets a master that lacks replicas


class Redis(Ledger, drivers.RedisSentinel):
    """Three machines, each with a server and a sentinel."""
    layout = "own addresses, a folder for each server"
    quorum = 2
    replica_priority = 100

    def __init__(self) -> None:
        super().__init__({})

    def prepare(self) -> None:
        self.ports = dict(zip(self.servers + self.sentinels, free_ports(6)))
        self.master = "n1"
        self.filter = self.open_filter()
        for number, (server, sentinel) in enumerate(zip(self.servers, self.sentinels), 1):
            own_address(number, self.ports[server], self.ports[sentinel])
            self.configure(server, f"appendonly yes\n{ADVICE}" + (server != "n1") * self.replica_lines("n1"))
            self.start_sentinel(sentinel, 5000)

    def start_sentinel(self, sentinel: str, down_after_ms: int) -> None:
        """With a new file, and so with a new id."""
        self.configure(sentinel, f"""sentinel monitor group {self.address("n1")} {self.quorum}
sentinel down-after-milliseconds group {down_after_ms}
sentinel failover-timeout group 60000
""")
        self.launch(sentinel, ["redis-server", sentinel + ".conf", "--sentinel"])

    def replica_lines(self, master: str) -> str:
        return f"replicaof {self.address(master)}\nreplica-priority {self.replica_priority}\n"

    def configure(self, name: str, lines: str) -> None:
        """On a machine with several addresses, the others would see any of them without `bind-source-addr`."""
        os.mkdir(self.path(name))
        host = host_at(self.ports[name])
        self.write(name + ".conf", f"port {self.ports[name]}\nbind {host}\nbind-source-addr {host}\nprotected-mode no\n"
                                   f"dir {self.path(name)}\n{lines}")

    def files(self) -> list[str]:
        return [name + ".conf" for name in self.servers + self.sentinels]

    def start(self, server: str) -> None:
        self.launch(server, ["redis-server", server + ".conf", "--repl-diskless-sync-delay", "0"])

    def address(self, server: str) -> str:
        return f"{host_at(self.ports[server])} {self.ports[server]}"

    def url(self, server: str) -> str:
        return "redis://" + self.address(server).replace(" ", ":")

    def store_value(self, server: str, key: str, value: str | None) -> bool:
        return self.ask(server, f"SET {key} {value}" if value else f"DEL {key}").startswith(("+OK", ":"))

    def content(self, server: str) -> dict[str, str]:
        def texts(command: str) -> list[str]:
            return re.findall(r"\$\d+\r\n(.*)\r\n", self.ask(server, command))
        try:
            keys = texts("KEYS *")
            return dict(zip(keys, texts("MGET " + " ".join(keys))))
        except OSError:  # it starts, or loads its data
            return {}

    def fill(self) -> None:
        self.write_history("n1", self.servers)

    def named_by(self, sentinel: str) -> str | None:
        answer = self.ask(sentinel, "SENTINEL get-master-addr-by-name group").split()
        return next((server for server in self.servers if str(self.ports[server]) in answer), None)

    def successor(self, sentinel: str) -> str:
        return eventually(lambda: [server for server in ("n2", "n3") if self.named_by(sentinel) == server], "a new master")[0]

    def check_copy(self, trial: Trial) -> None:
        self.ports["copy"] = free_ports(1)[0]
        self.configure("copy", "")
        shutil.copy(self.path("copy.rdb"), self.path("copy", "dump.rdb"))
        self.start("copy")
        self.verify_copy(trial)


class WithoutCandidates(Redis):
    replica_priority = 0


def answers_ok(step: Step, **values: object) -> None:
    """redis-cli succeeds even if the server refuses."""
    output = step.run(**values)
    require(output.split() == ["OK"] * len(step.commands), f"Redis answers: {output}")


def lift_limit(trial: Trial, cluster: Redis, procedure: Procedure, master: str) -> None:
    """The master is alone. It takes writes without a replica, and then gets a new one."""
    step = procedure.step("lift that limit")
    step.quotes("NOREPLICAS")
    eventually(lambda: "NOREPLICAS" in cluster.ask(master, "DEL nothing"), "the master refuses writes")
    answers_ok(step, SERVER=cluster.url(master))
    cluster.verify(trial, master, [master])
    cluster.ports["n4"] = free_ports(1)[0]
    own_address(4, cluster.ports["n4"])
    cluster.configure("n4", ADVICE + cluster.replica_lines(master))
    cluster.start("n4")
    cluster.wait_for_content(["n4"], cluster.expected())
    answers_ok(procedure.step("set it again"), SERVER=cluster.url(master), REPLICAS=1)
    cluster.verify(trial, master, [master, "n4"])


@drill("redis_sentinel", "lost_quorum", "two of three machines are lost, with the master", Redis)
def lost_quorum(trial: Trial, cluster: Redis) -> None:
    procedure, since = trial.procedure("lost_quorum"), len(cluster.log.lines)
    values = {"SENTINEL": cluster.url("s3"), "MASTER_NAME": "group"}
    cluster.fill()
    kill(cluster, "n1", "s1", "n2", "s2")
    procedure.sign.logged("+sdown master", ["s3"], since)
    procedure.sign.shows("NOQUORUM", **values)
    require(cluster.named_by("s3") == "n1", "the sentinel has switched the master")
    procedure.step("repeat the command").until(lambda output: output.strip() == "OK", "the sentinel accepts", **values)
    procedure.step("names the new master").until(lambda output: output.split() == cluster.address("n3").split(),
                                                 "the survivor is the master", **values)
    lift_limit(trial, cluster, procedure, "n3")


@drill("redis_sentinel", "no_candidate", "both replicas are lost", Redis)
def no_replica(trial: Trial, cluster: Redis) -> None:
    procedure = trial.procedure("no_candidate", NEEDS_BOTH)
    cluster.fill()
    kill(cluster, "n2", "n3")
    procedure.sign.quotes("NOREPLICAS")
    lift_limit(trial, cluster, procedure, "n1")


@drill("redis_sentinel", "no_candidate", "the master is lost, and both replicas have the priority 0", WithoutCandidates)
def no_candidate(trial: Trial, cluster: Redis) -> None:
    procedure, since = trial.procedure("no_candidate", NEEDS_BOTH), len(cluster.log.lines)
    cluster.fill()
    eventually(lambda: all(cluster.ask(sentinel, "SENTINEL replicas group").count("slave-priority\r\n$1\r\n0") == 2
                           for sentinel in cluster.sentinels), "the sentinels know the priorities")
    kill(cluster, "n1")
    procedure.sign.logged("-failover-abort-no-good-slave", cluster.sentinels, since)
    step = procedure.step("write its RDB file")
    best, other = sorted(("n2", "n3"), key=lambda server: -int(
        re.findall(r"(?s)^OK.*master_repl_offset:(\d+)", step.run(SERVER=cluster.url(server)))[0]))
    values = {"HOST": host_at(cluster.ports[best]), "PORT": cluster.ports[best], "MASTER_NAME": "group", "QUORUM": 2}
    answers_ok(procedure.step("Promote the best"), SERVER=cluster.url(best))
    answers_ok(procedure.step("Point all other replicas"), SERVER=cluster.url(other), **values)
    step = procedure.step("point each sentinel")
    for sentinel in cluster.sentinels:
        answers_ok(step, SENTINEL=cluster.url(sentinel), **values)
    eventually(lambda: all(cluster.named_by(sentinel) == best and "OK 3 usable" in cluster.ask(sentinel, "SENTINEL CKQUORUM group")
                           for sentinel in cluster.sentinels), "all sentinels watch the new master")
    cluster.verify(trial, best, [best, other])


def newest_view(cluster: Redis, step: Step) -> dict[str, str] | None:
    step.quotes(busy := "failover_in_progress")
    answers = [step.run(SENTINEL=cluster.url(sentinel), MASTER_NAME="group").splitlines() for sentinel in cluster.sentinels]
    views = [dict(zip(lines[::2], lines[1::2])) for lines in answers]
    return None if any(busy in view["flags"] for view in views) else max(views, key=lambda view: int(view["config-epoch"]))


@drill("redis_sentinel", "two_leaders", "the master is isolated, and takes writes", Redis)
def two_leaders(trial: Trial, cluster: Redis) -> None:
    procedure = trial.procedure("two_leaders")
    cluster.fill()
    with cluster.cut("n1"):
        cluster.write_late("n1")
        master = cluster.successor("s1")
        for server in ("n1", master):
            require(procedure.sign.run(SERVER=cluster.url(server)).split()[0] == "master", f"{server} is no master")
        step = procedure.step("Query each sentinel")
        newest = eventually(lambda: newest_view(cluster, step), "no failover is in progress")
        procedure.step("save its data").run(SERVER=cluster.url("n1"), FILE="copy.rdb")
        procedure.step("Repair the network")
    require(str(cluster.ports[cluster.wait_until_calm()]) == newest["port"], "another master has stayed")
    cluster.verify(trial, master, cluster.servers)
    cluster.check_copy(trial)


@drill("redis_sentinel", "lost_writes", "the master takes writes that no replica gets", Redis)
def lost_writes(trial: Trial, cluster: Redis) -> None:
    procedure, since = trial.procedure("lost_writes"), len(cluster.log.lines)
    cluster.fill()
    with cluster.cut("n1"):
        cluster.write_late("n1")
        procedure.sign.logged("+switch-master", cluster.sentinels, since)
        procedure.step("Save the old master's data").run(SERVER=cluster.url("n1"), FILE="copy.rdb")
        procedure.step("repair the network")
    cluster.verify(trial, cluster.wait_until_calm(), cluster.servers)
    procedure.step("Load the copy")
    cluster.check_copy(trial)
