"""Redis Sentinel."""
import re
from contextlib import AbstractContextManager

import drivers
from core import HOST, free_ports
from drill import KEYS, LATE_KEYS, Step, Trial, drill, eventually, kill, others, require


class Redis(drivers.RedisSentinel):
    def __init__(self) -> None:
        super().__init__({})

    def choose_ports(self, count: int) -> list[int]:
        return list(range(26376, 26376 + count))  # s1 gets the usual port of a sentinel

    def prepare(self) -> None:
        super().prepare()
        self.filter = self.open_filter()

    def url(self, server: str) -> str:
        return f"redis://{HOST}:{self.ports[server]}"

    def fill(self, keys: list[str]) -> None:
        require(self.ask("n1", "MSET " + " ".join(f"{key} 1" for key in keys)).startswith("+OK"), "the master takes no writes")

    def fill_all(self) -> None:
        self.fill(KEYS)
        eventually(lambda: all(KEYS[0] in self.keys(server) for server in self.servers), "the replicas have the keys")

    def keys(self, server: str) -> list[str]:
        return self.ask(server, "KEYS *").split()

    def named_by(self, sentinel: str) -> str | None:
        answer = self.ask(sentinel, "SENTINEL get-master-addr-by-name group").split()
        return next((server for server in self.servers if str(self.ports[server]) in answer), None)

    def successor(self, sentinel: str) -> str:
        return eventually(lambda: [server for server in ("n2", "n3") if self.named_by(sentinel) == server], "a new master")[0]

    def check(self, trial: Trial, master: str) -> None:
        require(self.try_write(master), "the new master takes no writes")
        replica = others(self, "n1", master)[0]
        eventually(lambda: "trial" in self.keys(replica), "the other replica follows")
        trial.keeps(self.keys(replica), KEYS, "keys")

    def check_copy(self, trial: Trial) -> None:
        self.ports["copy"] = free_ports(1)[0]
        self.master = "copy"
        self.start("copy")
        require(self.log.wait_for("Ready to accept", 0, {"copy"}, self.timeout), "Redis does not load the copy")
        trial.keeps(self.keys("copy"), LATE_KEYS, "late keys in the copy")

    def cut_master(self) -> AbstractContextManager[None]:
        self.fill_all()
        return self.cut("n1")


def answers_ok(step: Step, **values: object) -> None:
    """redis-cli succeeds even if the server refuses."""
    output = step.run(**values)
    require(output.split() == ["OK"] * len(step.commands), f"Redis answers: {output}")


@drill("redis_sentinel", "lost_quorum", "the master and two of three sentinels are lost", Redis)
def lost_quorum(trial: Trial, cluster: Redis) -> None:
    procedure, since = trial.procedure("lost_quorum", "redis_sentinel.sentinels=2"), len(cluster.log.lines)
    values = {"SENTINEL": cluster.url("s3"), "MASTER_NAME": "group"}
    cluster.fill_all()
    kill(cluster, "n1", "s1", "s2")
    procedure.sign.logged("+sdown master", ["s3"], since)
    procedure.sign.shows("NOQUORUM", **values)
    require(cluster.named_by("s3") == "n1", "the sentinel has switched the master")
    procedure.step("repeat the command").until(lambda output: output.strip() == "OK", "the sentinel accepts", **values)
    cluster.check(trial, cluster.successor("s3"))


@drill("redis_sentinel", "no_candidate", "the master is lost, and both replicas have the priority 0", Redis)
def no_candidate(trial: Trial, cluster: Redis) -> None:
    procedure, since = trial.procedure("no_candidate", "cluster.nodes=2"), len(cluster.log.lines)
    cluster.fill_all()
    for server in ("n2", "n3"):
        cluster.ask(server, "CONFIG SET replica-priority 0")
    eventually(lambda: all(cluster.ask(sentinel, "SENTINEL replicas group").count("slave-priority\r\n$1\r\n0") == 2
                           for sentinel in cluster.sentinels), "the sentinels know the priorities")
    kill(cluster, "n1")
    procedure.sign.logged("-failover-abort-no-good-slave", cluster.sentinels, since)
    step = procedure.step("write its RDB file")
    best, other = sorted(("n2", "n3"), key=lambda server: -int(
        re.findall(r"(?s)^OK.*master_repl_offset:(\d+)", step.run(SERVER=cluster.url(server)))[0]))
    values = {"HOST": HOST, "PORT": cluster.ports[best], "MASTER_NAME": "group", "QUORUM": 2}
    answers_ok(procedure.step("Promote the best"), SERVER=cluster.url(best))
    answers_ok(procedure.step("follow it"), SERVER=cluster.url(other), **values)
    step = procedure.step("point each sentinel")
    for sentinel in cluster.sentinels:
        answers_ok(step, SENTINEL=cluster.url(sentinel), **values)
    cluster.check(trial, best)
    eventually(lambda: all(cluster.named_by(sentinel) == best and "OK 3 usable" in cluster.ask(sentinel, "SENTINEL CKQUORUM group")
                           for sentinel in cluster.sentinels), "all sentinels watch the new master")


def newest_view(cluster: Redis, step: Step) -> dict[str, str] | None:
    step.quotes(busy := "failover_in_progress")
    answers = [step.run(SENTINEL=cluster.url(sentinel), MASTER_NAME="group").splitlines() for sentinel in cluster.sentinels]
    views = [dict(zip(lines[::2], lines[1::2])) for lines in answers]
    return None if any(busy in view["flags"] for view in views) else max(views, key=lambda view: int(view["config-epoch"]))


@drill("redis_sentinel", "two_leaders", "the master is cut off, and takes writes", Redis)
def two_leaders(trial: Trial, cluster: Redis) -> None:
    procedure = trial.procedure("two_leaders")
    with cluster.cut_master():
        cluster.fill(LATE_KEYS)
        master = cluster.successor("s1")
        for server in ("n1", master):
            require(procedure.sign.run(SERVER=cluster.url(server)).split()[0] == "master", f"{server} is no master")
        step = procedure.step("Ask each sentinel")
        newest = eventually(lambda: newest_view(cluster, step), "no failover is in progress")
        procedure.step("save its data").run(SERVER=cluster.url("n1"), FILE="copy.rdb")
        procedure.step("Repair the network")
    require(str(cluster.ports[cluster.wait_until_calm()]) == newest["port"], "another master has stayed")
    cluster.check(trial, master)
    cluster.check_copy(trial)


@drill("redis_sentinel", "lost_writes", "the master takes writes that no replica gets", Redis)
def lost_writes(trial: Trial, cluster: Redis) -> None:
    procedure, since = trial.procedure("lost_writes"), len(cluster.log.lines)
    with cluster.cut_master():
        cluster.fill(LATE_KEYS)
        procedure.sign.logged("+switch-master", cluster.sentinels, since)
        procedure.step("Save the old master's data").run(SERVER=cluster.url("n1"), FILE="copy.rdb")
        procedure.step("repair the network")
    cluster.check(trial, cluster.wait_until_calm())
    require(LATE_KEYS[0] not in cluster.keys("n1"), "no write was lost")
    procedure.step("Load the copy")
    cluster.check_copy(trial)
