"""Fencing tokens: the one that Conclave advises must keep rising where the obvious one does not."""
import json
import os
import re
import shutil
import signal
import subprocess
from contextlib import closing
from typing import Any

import core
import etcd_drills
import hashicorp_drills
import kubernetes_drills
from change import Remedy
from core import HOST, ask
from drill import HERE, PATIENCE, Trial, drill, eventually, kill, others, require, stop
from java import jars
from locks.stores import CONNECTIONS_MAX, SERVER, Postgres, Redis
from patroni import postgresql_programs
from rollout_drills import Curator


def crash_backend(store: Postgres, backend: int) -> None:
    """PostgreSQL then discards its shared memory, and recovers from the WAL."""
    since = len(store.log.lines)
    os.kill(backend, signal.SIGKILL)
    require(store.log.wait_for(store.ready, since, {SERVER}, PATIENCE), "the server does not come back")


@drill("postgres_lock", "rollout", "fencing with a sequence; crashes", Postgres)
def sequence_fencing(trial: Trial, store: Postgres) -> None:
    import psycopg2

    def draw_and_crash(commits: bool) -> int:
        with closing(psycopg2.connect(host=HOST, port=store.port, user="postgres")) as connection:
            cursor = connection.cursor()
            cursor.execute("SELECT pg_advisory_lock(1)")
            cursor.execute("SELECT nextval('token')")
            token = int(cursor.fetchall()[0][0])
            if commits:
                connection.commit()
            crash_backend(store, connection.get_backend_pid())
        return token

    Remedy(trial, "workload.guard").says("commit before you first use it")
    trial.do(f"psql -h {HOST} -p {store.port} -U postgres -c 'CREATE SEQUENCE token'")
    uncommitted, committed = ([draw_and_crash(commits) for _ in range(4)] for commits in (False, True))
    print(f"uncommitted: {uncommitted}; committed: {committed}", flush=True)
    require(len(set(uncommitted)) < len(uncommitted), "the commit is not needed")
    require(committed == sorted(set(committed)), "a token does not rise")
    trial.data = "the sequence"


@drill("kubernetes", "rollout", "fencing with `resourceVersion`; the lease is deleted", kubernetes_drills.Kubernetes)
def lease_fencing(trial: Trial, cluster: kubernetes_drills.Kubernetes) -> None:
    Remedy(trial, "workload.guard").says("Send its resourceVersion")
    kubernetes_drills.fill(trial, cluster)
    first = cluster.lease()
    stop(cluster, cluster.wait_until_calm())
    second: Any = eventually(lambda: (lease := cluster.lease())["spec"]["leaseTransitions"] > 0 and lease, "a replica takes over")
    kill(cluster, *cluster.servers)
    trial.do("kubectl delete lease kube-scheduler -n kube-system")
    for server in cluster.servers:
        cluster.start(server)
    third: Any = eventually(cluster.lease, "a replica creates the lease")
    tokens = [int(lease["metadata"]["resourceVersion"]) for lease in (first, second, third)]
    require(third["spec"]["leaseTransitions"] == 0, "leaseTransitions survives the deletion")
    require(tokens == sorted(set(tokens)), "a token does not rise")
    kubernetes_drills.check(trial, cluster)


@drill("kubernetes", "no_store", "two of three members of etcd are lost, with the newest tokens; no revision bump",
       kubernetes_drills.Kubernetes)
def raise_revision(trial: Trial, cluster: kubernetes_drills.Kubernetes) -> None:
    def token() -> int:
        lease: Any = eventually(cluster.lease, "the lease can be read")
        return int(lease["metadata"]["resourceVersion"])

    procedure, store = trial.procedure("no_store"), cluster.store
    kubernetes_drills.fill(trial, cluster)
    stop(store, "n1")
    lagging = token()
    eventually(lambda: token() > lagging + 10, "the lease is renewed")
    stop(cluster, cluster.wait_until_calm())
    eventually(lambda: cluster.that_wrote(cluster.stages["leader"]), "a replica takes over")
    highest = token()
    kill(store, "n2", "n3")
    store.start("n1")

    step = procedure.step("has restarted without quorum")
    require(trial.shell(f"timeout 10 etcdctl --endpoints={store.url('n1')} snapshot save snapshot.db")[0] != 0, "it responds")
    kill(store, "n1")
    step.quotes("member/snap/db")
    step.quotes("--skip-hash-check")
    trial.do(f"cp {store.data_dir('n1')}/member/snap/db snapshot.db")
    procedure.step("Stop all API servers")
    stop(cluster, "api")
    procedure.step("Restore the same snapshot")
    store.prefix = "new-"
    for server in store.servers:
        trial.do(f"etcdutl snapshot restore snapshot.db --skip-hash-check --data-dir {store.data_dir(server)} "
                 f"--wal-dir {store.wal_dir(server)} --name {server} --initial-advertise-peer-urls {store.peers[server]} "
                 f"--initial-cluster {store.members()}")
    store.start_in_new_directories()
    store.wait_until_calm()

    procedure.step("write to a key outside Kubernetes' prefix until it does; each write adds 1")
    require((behind := highest - store.revision()) > 0, "the restore has lost no token")
    for _ in range(behind + 1):
        require(store.put("n1", "unrelated"), "etcd takes no write")
    require(store.revision() > highest, "a write does not raise the revision")
    procedure.step("Start the API servers")
    cluster.start_api()
    kill(cluster, *cluster.servers)
    for server in cluster.servers:
        cluster.start(server)
    kubernetes_drills.check(trial, cluster)
    require(token() > highest, "a token does not rise")


class FencedCurator(Curator):
    def prepare(self) -> None:
        subprocess.run(["javac", "--release", "25", "-proc:none", "-cp", jars("curator"), "-d", self.folder,
                        os.path.join(HERE, "FencedLatch.java")], check=True)
        super().prepare()

    def start(self, server: str) -> None:
        self.launch_java(server, "curator", "FencedLatch", self.store, self.session_timeout, server)

    def token(self, server: str, method: str = "getLastPathIsLeader") -> int:
        """The next one that the instance reads. 0 if the znode is gone."""
        since = len(self.log.lines)
        return int(eventually(lambda: [found[1] for _, writer, text in self.log.lines[since:]
                                       if writer == server and (found := re.search(method + r"=(\d+)", text))], "a token")[0])

    def sequence_number(self) -> int:
        return min(int(name[-10:]) for name in self.children("/latch"))


@drill("curator", "rollout", "fencing with `czxid`; the leader stalls, then all instances stop", FencedCurator)
def latch_fencing(trial: Trial, cluster: FencedCurator) -> None:
    Remedy(trial, "workload.guard").says("read the czxid of the znode that getLastPathIsLeader names")
    old = cluster.wait_until_calm()
    first = cluster.token(old)
    core.send(cluster.family(old), signal.SIGSTOP)
    eventually(lambda: len(cluster.children("/latch")) == 2, "the session expires")
    core.send(cluster.family(old), signal.SIGCONT)
    second, number = cluster.token(cluster.wait_until_calm()), cluster.sequence_number()
    eventually(lambda: cluster.token(old, "getOurPath") > second, "getOurPath outbids the new leader")
    require(cluster.token(old) == 0, "the old leader gets a token")

    stop(cluster, *cluster.servers)
    eventually(lambda: "latch" not in cluster.children("/"), "ZooKeeper removes the empty path")
    for server in cluster.servers:
        cluster.start(server)
    third = cluster.token(cluster.wait_until_calm())
    require(cluster.sequence_number() < number, "the sequence number survives the removal")
    require(0 < first < second < third, "a token does not rise")


@drill("redis_lock", "rollout", "fencing with a counter; a holder stalls before it increments", Redis)
def counter_fencing(trial: Trial, store: Redis) -> None:
    import redis  # type: ignore[import]

    Remedy(trial, "workload.guard").says("after acquiring the lock, and then check that the lock is still yours")
    client = redis.Redis(HOST, store.port)

    def draw(lock: Any) -> tuple[int, bool]:
        return int(client.incr("token")), bool(lock.owned())

    stalled, successor, last = (client.lock("lock", timeout=2, blocking_timeout=PATIENCE) for _ in range(3))
    require(stalled.acquire() and successor.acquire(), "the lock does not expire")
    require(draw(successor) == (1, True), "the holder gets no token")
    require(draw(stalled) == (2, False), "the check lets the old holder outbid the new one")
    require(last.acquire() and draw(last) == (3, True), "a token does not rise")
    trial.data = "the counter"


def lock_scenario(cluster: core.Cluster, system: str) -> list[str]:
    scenario = {"duration": "1m", "system": system, "cluster": {"nodes": 2}}
    return [core.Cluster.write(cluster, "review.yaml", json.dumps(scenario))]  # a driver would take it for a server's file


class PostgresOfLock(Postgres):
    def files(self) -> list[str]:
        return lock_scenario(self, "postgres_lock")

    def start_standby(self) -> None:
        """It takes the name of the server, and gets a new port."""
        since, self.port = len(self.log.lines), core.free_ports(1)[0]
        self.launch(SERVER, [postgresql_programs() + "/postgres", "-D", "standby", "-h", HOST, "-p", str(self.port), "-k", "",
                             "-N", str(CONNECTIONS_MAX)], user="postgres", group="postgres", extra_groups=[])
        require(self.log.wait_for("ready to accept read-only connections", since, {SERVER}, PATIENCE), "the standby does not start")


@drill("postgres_lock", "no_store", "the server is lost, with the newest tokens; the promoted standby crashes", PostgresOfLock)
def advance_sequence(trial: Trial, store: PostgresOfLock) -> None:
    import psycopg2

    def sql(command: str) -> str:
        return trial.do(f'psql -h {HOST} -p {store.port} -U postgres -Atc "{command}"').strip()

    def advance_and_crash(commits: bool) -> int:
        """Returns the next token."""
        with closing(psycopg2.connect(host=HOST, port=store.port, user="postgres")) as connection:
            connection.cursor().execute("SELECT setval('token', %s)", [highest + 1])
            if commits:
                connection.commit()
            crash_backend(store, connection.get_backend_pid())
        return int(sql("SELECT nextval('token') FROM pg_advisory_lock(1)"))

    procedure = trial.procedure("no_store")
    sql("CREATE SEQUENCE token; CREATE TABLE kept AS SELECT nextval('token') FROM generate_series(1, 50)")
    trial.do(f"runuser -u postgres -- {postgresql_programs()}/pg_basebackup -h {HOST} -p {store.port} -D standby -R -c fast")
    highest = int(sql("SELECT max(nextval('token')) FROM generate_series(1, 1000)"))
    kill(store, SERVER)

    procedure.step("Promote a standby")
    store.start_standby()
    require(sql("SELECT pg_promote()") == "t", "the standby is not promoted")
    sql("CHECKPOINT")  # otherwise the one that follows a promotion can flush an uncommitted change
    procedure.step("advance the sequence beyond the highest token that the resource has seen, and commit")
    require(advance_and_crash(commits=False) <= highest, "the commit is not needed")
    require(advance_and_crash(commits=True) > highest, "a token does not rise")
    require(sql("SELECT count(*) FROM kept") == "50", "the standby has lost rows")
    trial.data = "the sequence, and the 50 rows of a table"


class EtcdOfLock(etcd_drills.OneDirectory):
    def files(self) -> list[str]:
        return lock_scenario(self, "etcd_lock")


def etcd_token(trial: Trial, cluster: EtcdOfLock, server: str) -> int:
    """Of a holder that releases the lock at once."""
    etcdctl = f"etcdctl --endpoints={cluster.url(server)}"
    answer = trial.do(f"{etcdctl} lock --ttl 5 lock -- {etcdctl} get --prefix lock/ -w json")
    return int(json.loads(answer)["kvs"][0]["create_revision"])


@drill("etcd_lock", "no_store", "two of three members are lost, with the newest tokens; no revision bump", EtcdOfLock)
def restore_without_bump(trial: Trial, cluster: EtcdOfLock) -> None:
    procedure = trial.procedure("no_store")
    cluster.write_history("n1", cluster.servers)
    stop(cluster, "n1")
    eventually(lambda: trial.shell(f"etcdctl --endpoints={cluster.url('n2')} endpoint health")[0] == 0, "two members work")
    highest = max(etcd_token(trial, cluster, "n2") for _ in range(10))
    kill(cluster, "n2", "n3")
    cluster.start("n1")

    step = procedure.step("has restarted without quorum")
    require(trial.shell(f"timeout 10 etcdctl --endpoints={cluster.url('n1')} snapshot save snapshot.db")[0] != 0, "it responds")
    kill(cluster, "n1")
    step.quotes("member/snap/db")
    step.quotes("--skip-hash-check")
    trial.do(f"cp {cluster.data_dir('n1')}/member/snap/db snapshot.db")
    procedure.step("with a revision bump if your release supports it")
    for server in cluster.servers:
        trial.do(f"{'etcdutl' if shutil.which('etcdutl') else 'etcdctl'} snapshot restore snapshot.db --skip-hash-check "
                 f"--data-dir new-data-{server} --name {server} --initial-advertise-peer-urls {cluster.peers[server]} "
                 f"--initial-cluster {cluster.members()}")
    cluster.start_in_new_directories()
    cluster.wait_until_calm()

    procedure.step("write to an unrelated key until it does")
    require(cluster.revision() < highest, "the restore has lost no token")
    eventually(lambda: cluster.put("n1", "unrelated") and cluster.revision() > highest, "the revision exceeds the token")
    require(etcd_token(trial, cluster, "n1") > highest, "a token does not rise")
    cluster.verify(trial, "n1", cluster.servers)


class ConsulOfLock(hashicorp_drills.Consul):
    has_lock_scenario = True

    def files(self) -> list[str]:
        return lock_scenario(self, "consul_lock") if self.has_lock_scenario else super().files()

    def modify_index(self, server: str, key: str) -> int:
        return int(ask(self.ports[server]["http"], "GET", "/v1/kv/" + key)[0]["ModifyIndex"])

    def token(self, server: str) -> int:
        """Of a holder that releases the lock at once, and deletes its key."""
        port = self.ports[server]["http"]
        session: Any = eventually(lambda: ask(port, "PUT", "/v1/session/create", {"Checks": []}), "a session")
        require(ask(port, "PUT", f"/v1/kv/lock?acquire={session['ID']}", "") is True, "the lock is not free")
        token = self.modify_index(server, "lock")
        ask(port, "DELETE", "/v1/kv/lock")
        return token


@drill("consul_lock", "no_store", "two of three servers are lost, with the newest tokens", ConsulOfLock)
def raise_index(trial: Trial, cluster: ConsulOfLock) -> None:
    procedure = trial.procedure("no_store")
    cluster.has_lock_scenario = False
    of_servers = Trial("consul", cluster)
    recovery, leader = of_servers.procedure("lost_quorum"), hashicorp_drills.fill(cluster)
    survivor = others(cluster, leader)[0]
    stop(cluster, survivor)
    highest = max(cluster.token(leader) for _ in range(20))
    kill(cluster, *others(cluster, survivor))
    cluster.start(survivor)

    procedure.step("A review of the servers' own configuration")
    of_servers.variables = cluster.variables(survivor)
    recovery.sign.shows("No cluster leader")
    hashicorp_drills.recover(of_servers, cluster, recovery, survivor)

    procedure.step("Write a different value each time")
    cluster.put(survivor, "unrelated")
    index = cluster.modify_index(survivor, "unrelated")
    require(index < highest, "the recovery has lost no token")
    require(cluster.put(survivor, "unrelated") and cluster.modify_index(survivor, "unrelated") == index, "the same value is enough")
    while index <= highest:
        require(cluster.put(survivor, "unrelated", str(index)), "Consul takes no write")
        index = cluster.modify_index(survivor, "unrelated")
    require(cluster.token(survivor) > highest, "a token does not rise")
    cluster.verify(trial, survivor, [survivor])
