"""Patroni, with three members of etcd."""
import json
import re
import shutil
import time
from contextlib import closing
from typing import Any

import drivers
import psycopg2
from core import free_ports, host_at
from drill import OWN_NETWORK, Procedure, Trial, drill, eventually, kill, others, own_address, require, stop
from etcd_drills import new_store
from ledger import LATE, Ledger
from patroni import postgresql_programs

WITHOUT_ADVICE = ("failsafe_mode=false", "synchronous_mode=false")  # else `review` does not meet some emergencies


class Patroni(Ledger, drivers.Patroni):
    layout = "own addresses"
    dynamic: dict[str, Any] = {"ttl": 20, "loop_wait": 2, "retry_timeout": 8}

    def __init__(self) -> None:
        super().__init__(self.dynamic)

    def prepare(self) -> None:
        super().prepare()
        self.filter = self.open_filter()

    def start_store(self, port: int, peer: int) -> list[int]:
        for number, server in enumerate(self.servers, 1):
            own_address(number, self.databases[server], self.apis[server])
        self.store = new_store()
        return list(self.store.clients.values())

    def configuration(self, server: str, programs: str) -> dict[str, Any]:
        configuration, wal = super().configuration(server, programs), {"waldir": self.path("wal-" + server)}
        configuration["bootstrap"]["initdb"].append(wal)
        configuration["postgresql"]["basebackup"] = [wal, {"checkpoint": "fast"}]
        configuration["postgresql"]["pg_hba"] += [f"host {database} all {OWN_NETWORK} trust" for database in ("all", "replication")]
        return configuration

    def files(self) -> list[str]:
        return [*(server + ".yml" for server in self.servers), *self.store.files()]

    def close(self) -> None:
        super().close()
        self.store.close()

    def url(self, server: str) -> str:
        return f"postgresql://postgres@{host_at(self.databases[server])}:{self.databases[server]}"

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

    def store_value(self, server: str, key: str, value: str | None) -> bool:
        """Late writes wait for no standby, so that an old primary takes them even with `synchronous_mode`."""
        local = "SET synchronous_commit = local; " * (key in LATE)
        statement = (f"INSERT INTO keys VALUES ('{key}', '{value}') ON CONFLICT (key) DO UPDATE SET value = '{value}'" if value
                     else f"DELETE FROM keys WHERE key = '{key}'")
        return self.sql(server, local + statement) is not None

    def content(self, server: str) -> dict[str, str]:
        return dict(self.sql(server, "SELECT ARRAY[key, value] FROM keys") or [])

    def fill(self) -> str:
        """Returns the primary."""
        primary = self.wait_until_calm()
        self.sql(primary, "CREATE TABLE keys (key text PRIMARY KEY, value text)")
        self.write_history(primary, self.servers)
        if self.dynamic.get("synchronous_mode"):
            eventually(lambda: self.standbys(primary), "a synchronous standby")
        return primary

    def standbys(self, primary: str) -> list[str]:
        return [member["name"] for member in self.ask(primary, "/cluster")["members"] if member["role"] == "sync_standby"]

    def successor(self, old: str) -> str:
        return eventually(lambda: [server for server in others(self, old) if self.put(server, "afterwards")], "a new primary")[0]

    def set_nofailover(self, server: str, value: bool) -> None:
        with open(self.path(server + ".yml"), encoding="utf8") as file:
            configuration = json.load(file)
        self.write(server + ".yml", json.dumps({**configuration, "tags": {"nofailover": value}}))

    def check(self, trial: Trial) -> None:
        self.verify(trial, self.wait_until_calm(), self.servers)

    def check_copy(self, trial: Trial) -> None:
        self.databases["copy"] = free_ports(1)[0]
        for name in ("standby.signal", "postmaster.pid"):
            trial.do("rm -f copy/" + name)
        self.launch("copy", [postgresql_programs() + "/postgres", "-D", "copy", "-p", str(self.databases["copy"]),
                             "-h", host_at(self.databases["copy"])], **self.user)
        self.verify_copy(trial)


class Failsafe(Patroni):
    dynamic = {**Patroni.dynamic, "failsafe_mode": True}


class Advised(Patroni):
    """With both changes that `review` proposes."""
    dynamic = {**Failsafe.dynamic, "synchronous_mode": True}


def lose_store(trial: Trial, cluster: Patroni, sign: str, stays_writable: bool) -> None:
    procedure, store = trial.procedure("no_store", *WITHOUT_ADVICE), cluster.store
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
    store.token = "second"
    store.start_in_new_directories()
    step = procedure.step("Patroni repopulates")
    step.quotes("Leader")
    step.until(lambda output: output.count("| Leader ") == 1 and all(f"| {server} " in output for server in cluster.servers),
               "the list has all members and a leader", PATRONI_YML="n1.yml")
    cluster.check(trial)


@drill("patroni", "no_store", "two of three members of etcd are lost", Patroni)
def no_store(trial: Trial, cluster: Patroni) -> None:
    lose_store(trial, cluster, "DCS is not accessible", False)


@drill("patroni", "no_store", "two of three members of etcd are lost", Advised)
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
    cluster.check(trial)


@drill("patroni", "no_candidate", "only a replica with `nofailover` is left", Failsafe)
def nofailover(trial: Trial, cluster: Patroni) -> None:
    survivor = others(cluster, cluster.fill())[0]
    cluster.set_nofailover(survivor, True)
    procedure = trial.procedure("no_candidate")
    stop(cluster, survivor)
    cluster.start(survivor)
    cluster.wait_until_calm()
    leave_alone(cluster, procedure, survivor, "I am not allowed to promote")
    step = procedure.step("set the tag to `false`")
    cluster.set_nofailover(survivor, False)
    step.run(PATRONI_YML=survivor + ".yml", CLUSTER="group", MEMBER=survivor)
    check_alone(trial, cluster, survivor)


@drill("patroni", "no_candidate", "only an asynchronous replica is left", Advised)
def asynchronous(trial: Trial, cluster: Patroni) -> None:
    procedure, primary = trial.procedure("no_candidate", "synchronous_mode=false", "cluster.nodes=2"), cluster.fill()
    survivor = others(cluster, primary, *cluster.standbys(primary))[0]
    leave_alone(cluster, procedure, survivor, "i am not the healthiest node")
    procedure.step("promote that replica").run(PATRONI_YML=survivor + ".yml", CLUSTER="group", MEMBER=survivor)
    check_alone(trial, cluster, survivor)


@drill("patroni", "two_leaders", "Patroni dies, and its primary goes on", Advised)
def two_leaders(trial: Trial, cluster: Patroni) -> None:
    procedure = trial.procedure("two_leaders", *WITHOUT_ADVICE, "ttl=30", "loop_wait=10", "retry_timeout=10", "disk.sync=200ms",
                                "workload.guard=none")
    old = cluster.fill()
    cluster.processes[old].kill()
    new = cluster.successor(old)
    cluster.write_late(old)
    require(all(procedure.sign.run(DATABASE=cluster.url(server)) == "f\n" for server in (old, new)), "not both are primaries")
    require(re.search(rf"{new} .*Leader", procedure.step("Find out which").run(PATRONI_YML=new + ".yml")), "the list has another leader")
    procedure.step("stop Patroni and PostgreSQL")
    kill(cluster, old)
    procedure.step("Back up that member's").run(DATA_DIR=cluster.path(old), COPY="copy")
    procedure.step("start Patroni there")
    cluster.start(old)
    cluster.check(trial)
    cluster.check_copy(trial)


@drill("patroni", "lost_writes", "the primary is isolated, and takes writes", Advised)
def lost_writes(trial: Trial, cluster: Patroni) -> None:
    procedure, old = trial.procedure("lost_writes", *WITHOUT_ADVICE), cluster.fill()
    with cluster.cut(old):
        cluster.write_late(old)
        config = cluster.successor(old) + ".yml"
        timeline, lsn = eventually(lambda: re.findall(r"(?m)^\| +(\d+) \| +(\d+) \|", procedure.sign.run(PATRONI_YML=config)),
                                   "the history has a line")[-1]
        procedure.step("stop Patroni on the old primary")
        stop(cluster, old)
        procedure.step("Back up the old primary's").run(DATA_DIR=cluster.path(old), COPY="copy")
        listed = procedure.step("List the lost commits").run(BIN_DIR=postgresql_programs(), COPY="copy", TIMELINE=timeline, LSN=lsn)
        # An automatic ANALYZE commits, too. Unlike the drill's writes, it invalidates the catalog caches.
        commits = sum("desc: COMMIT" in line and "inval msgs" not in line for line in listed.splitlines())
        require(commits == len(LATE), f"the list has {commits} commits")
        procedure.step("repair the network")
    cluster.start(old)
    cluster.check(trial)
    procedure.step("Start the copy")
    cluster.check_copy(trial)
