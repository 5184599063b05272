"""Patroni, with three members of etcd."""
import json
import os
import re
import shutil
import time
from contextlib import closing
from typing import Any

import drivers
import psycopg2
from core import HOST, free_ports
from drill import KEYS, LATE_KEYS, Procedure, Trial, drill, eventually, kill, others, require, stop
from etcd_drills import new_store
from patroni import postgresql_programs


class Patroni(drivers.Patroni):
    dynamic: dict[str, Any] = {"ttl": 20, "loop_wait": 2, "retry_timeout": 8}

    def __init__(self) -> None:
        super().__init__(self.dynamic)

    def prepare(self) -> None:
        super().prepare()
        self.filter = self.open_filter()

    def start_store(self, port: int, peer: int) -> list[int]:
        self.store = new_store()
        return list(self.store.clients.values())

    def close(self) -> None:
        super().close()
        self.store.close()

    def url(self, server: str) -> str:
        return f"postgresql://postgres@{HOST}:{self.databases[server]}"

    def sql(self, server: str, statement: str) -> list[Any] | None:
        """The first column of the answer. None if PostgreSQL refuses."""
        try:
            with closing(psycopg2.connect(self.url(server), connect_timeout=3)) as connection:
                connection.autocommit = True
                cursor = connection.cursor()
                cursor.execute(statement)
                return [row[0] for row in cursor] if cursor.description else []
        except psycopg2.Error:
            return None

    def put(self, server: str, key: str) -> bool:
        return bool(self.sql(server, f"INSERT INTO keys VALUES ('{key}') RETURNING key"))

    def keys(self, server: str) -> list[str]:
        return self.sql(server, "SELECT key FROM keys") or []

    def fill(self) -> str:
        """Returns the primary."""
        primary = self.wait_until_calm()
        self.sql(primary, "CREATE TABLE keys (key text)")
        require(all(self.put(primary, key) for key in KEYS), "the primary takes no writes")
        eventually(lambda: all(len(self.keys(server)) == len(KEYS) for server in self.servers), "the replicas have the rows")
        return primary

    def successor(self, old: str) -> str:
        return eventually(lambda: [server for server in others(self, old) if self.put(server, "afterwards")], "a new primary")[0]

    def set_nofailover(self, server: str, value: bool) -> None:
        with open(self.path(server + ".yml"), encoding="utf8") as file:
            configuration = json.load(file)
        self.write(server + ".yml", json.dumps({**configuration, "tags": {"nofailover": value}}))

    def check(self, trial: Trial, member: str) -> None:
        """One cluster: a write of the leader reaches this member."""
        leader = self.wait_until_calm()
        eventually(lambda: self.put(leader, "last"), "the leader takes a write")
        eventually(lambda: "last" in self.keys(member), f"{member} follows")
        trial.keeps(self.keys(member), KEYS, "rows")

    def check_copy(self, trial: Trial) -> None:
        self.databases["copy"] = free_ports(1)[0]
        for name in ("standby.signal", "postmaster.pid"):
            trial.do("rm -f copy/" + name)
        self.launch("copy", [postgresql_programs() + "/postgres", "-D", "copy", "-p", str(self.databases["copy"])], **self.user)
        trial.keeps(eventually(lambda: self.keys("copy"), "the copy runs"), LATE_KEYS, "late rows in the copy")


class Failsafe(Patroni):
    dynamic = {**Patroni.dynamic, "failsafe_mode": True}


class Synchronous(Patroni):
    dynamic = {**Patroni.dynamic, "synchronous_mode": True}


def lose_store(trial: Trial, cluster: Patroni, sign: str, stays_writable: bool) -> None:
    procedure, store = trial.procedure("no_store"), cluster.store
    primary, since = cluster.fill(), len(cluster.log.lines)
    survivor = store.lose_quorum()
    for message in ("Error communicating with DCS", sign):
        procedure.sign.logged(message, cluster.servers, since)
    time.sleep(cluster.dynamic["ttl"])
    require(cluster.put(primary, "meanwhile") == stays_writable, "the primary does not behave as the sign says")
    procedure.step("patroni.dynamic.json").run(URL=store.url(survivor), FILE="snapshot.db")
    shutil.copy(cluster.path(primary, "patroni.dynamic.json"), cluster.folder)
    procedure.step("a new `initial-cluster-token`")
    stop(store, survivor)
    store.flags = ("--initial-cluster-token", "new")
    for server in store.servers:
        store.start(server, store.path("new-" + server))
    step = procedure.step("Patroni fills the new store")
    step.quotes("Leader")
    step.until(lambda output: output.count("| Leader ") == 1 and all(f"| {server} " in output for server in cluster.servers),
               "the list has all members and a leader", PATRONI_YML="n1.yml")
    cluster.check(trial, others(cluster, primary)[0])


@drill("patroni", "no_store", "two of three members of etcd are lost", Patroni)
def no_store(trial: Trial, cluster: Patroni) -> None:
    lose_store(trial, cluster, "DCS is not accessible", False)


@drill("patroni", "no_store", "two of three members of etcd are lost, with `failsafe_mode`", Failsafe)
def no_store_with_failsafe(trial: Trial, cluster: Patroni) -> None:
    lose_store(trial, cluster, "continue to run as a leader because failsafe mode is enabled", True)


def leave_alone(cluster: Patroni, procedure: Procedure, survivor: str, message: str) -> None:
    since = len(cluster.log.lines)
    kill(cluster, *others(cluster, survivor))
    procedure.sign.logged(message, [survivor], since)
    require("Leader" not in procedure.sign.run(PATRONI_YML=survivor + ".yml"), "the list has a leader")
    procedure.step("the most WAL").run(DATABASE=cluster.url(survivor))


def check_alone(trial: Trial, cluster: Patroni, survivor: str) -> None:
    eventually(lambda: cluster.sql(survivor, "SELECT pg_is_in_recovery()") == [False], "the survivor leads")
    for server in others(cluster, survivor):
        cluster.start(server)
    require(cluster.wait_until_calm() == survivor, "another member leads")
    cluster.check(trial, others(cluster, survivor)[0])


@drill("patroni", "no_candidate", "only a replica with `nofailover` is left", Patroni)
def nofailover(trial: Trial, cluster: Patroni) -> None:
    procedure = trial.procedure("no_candidate", "cluster.nodes=2")
    survivor = others(cluster, cluster.fill())[0]
    cluster.set_nofailover(survivor, True)
    stop(cluster, survivor)
    cluster.start(survivor)
    cluster.wait_until_calm()
    leave_alone(cluster, procedure, survivor, "I am not allowed to promote")
    step = procedure.step("set the tag to `false`")
    cluster.set_nofailover(survivor, False)
    step.run(PATRONI_YML=survivor + ".yml", CLUSTER="group", MEMBER=survivor)
    check_alone(trial, cluster, survivor)


@drill("patroni", "no_candidate", "only an asynchronous replica is left, with `synchronous_mode`", Synchronous)
def asynchronous(trial: Trial, cluster: Patroni) -> None:
    procedure, primary = trial.procedure("no_candidate", "cluster.nodes=2"), cluster.fill()
    standby = eventually(lambda: [member["name"] for member in cluster.ask(primary, "/cluster")["members"]
                                  if member["role"] == "sync_standby"], "a synchronous standby")[0]
    survivor = others(cluster, primary, standby)[0]
    leave_alone(cluster, procedure, survivor, "i am not the healthiest node")
    procedure.step("promote that replica").run(PATRONI_YML=survivor + ".yml", CLUSTER="group", MEMBER=survivor)
    check_alone(trial, cluster, survivor)


@drill("patroni", "two_leaders", "Patroni dies, and its primary goes on", Patroni)
def two_leaders(trial: Trial, cluster: Patroni) -> None:
    procedure = trial.procedure("two_leaders", "disk.sync=1s", "workload.guard=none")
    old = cluster.fill()
    cluster.processes[old].kill()
    new = cluster.successor(old)
    require(all(cluster.put(old, key) for key in LATE_KEYS), "the old primary takes no writes")
    require(all(procedure.sign.run(DATABASE=cluster.url(server)) == "f\n" for server in (old, new)), "not both are primaries")
    require(re.search(rf"{new} .*Leader", procedure.step("Find the one").run(PATRONI_YML=new + ".yml")), "the list has another leader")
    procedure.step("stop Patroni and PostgreSQL")
    kill(cluster, old)
    procedure.step("Copy that member's").run(DATA_DIR=cluster.path(old), COPY="copy")
    procedure.step("start Patroni there")
    cluster.start(old)
    cluster.check(trial, old)
    cluster.check_copy(trial)


@drill("patroni", "lost_writes", "the primary is cut off, and takes writes", Patroni)
def lost_writes(trial: Trial, cluster: Patroni) -> None:
    procedure, old = trial.procedure("lost_writes"), cluster.fill()
    trial.variables["PATH"] = f"{os.environ['PATH']}:{postgresql_programs()}"
    with cluster.cut(old):
        require(all(cluster.put(old, key) for key in LATE_KEYS), "the old primary takes no writes")
        config = cluster.successor(old) + ".yml"
        timeline, lsn = eventually(lambda: re.findall(r"(?m)^\| +(\d+) \| +(\d+) \|", procedure.sign.run(PATRONI_YML=config)),
                                   "the history has a line")[-1]
        procedure.step("stop Patroni on the old primary")
        stop(cluster, old)
        procedure.step("Copy the old primary's").run(DATA_DIR=cluster.path(old), COPY="copy")
        commits = procedure.step("List the lost commits").run(COPY="copy", TIMELINE=timeline, LSN=lsn).count("desc: COMMIT")
        require(commits == len(LATE_KEYS), f"the list has {commits} commits")
        procedure.step("repair the network")
    cluster.start(old)
    cluster.check(trial, old)
    require(LATE_KEYS[0] not in cluster.keys(old), "no write was lost")
    procedure.step("Start the copy")
    cluster.check_copy(trial)
