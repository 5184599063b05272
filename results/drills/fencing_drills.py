"""Fencing tokens: the one that Conclave advises must keep rising where the obvious one does not."""
import json
import os
import shutil
import signal
from contextlib import closing
from typing import Any

import core
import etcd_drills
import hashicorp_drills
import kubernetes_drills
from change import Remedy
from core import HOST, ask
from drill import PATIENCE, Trial, drill, eventually, kill, others, require, stop
from locks.stores import SERVER, Postgres
from rollout_drills import Curator

EXISTS = 3  # ZooKeeper's operation that returns the stat of a znode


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


def latch_numbers(cluster: Curator) -> tuple[int, int]:
    """The sequence number and the czxid of the leader's znode."""
    znode = min(cluster.children("/latch"), key=lambda name: name[-10:])
    return int(znode[-10:]), int.from_bytes(cluster.ask(EXISTS, "/latch/" + znode)[:8], "big")


@drill("curator", "rollout", "fencing with `czxid`; all instances stop", Curator)
def latch_fencing(trial: Trial, cluster: Curator) -> None:
    Remedy(trial, "workload.guard").says("read the czxid of your own znode")
    first, leader = latch_numbers(cluster), cluster.wait_until_calm()
    stop(cluster, leader)
    second = latch_numbers(cluster)
    stop(cluster, *others(cluster, leader))
    eventually(lambda: "latch" not in cluster.children("/"), "ZooKeeper removes the empty path")
    for server in cluster.servers:
        cluster.start(server)
    cluster.wait_until_calm()
    third = latch_numbers(cluster)
    require(third[0] < second[0], "the sequence number survives the removal")
    require(first[1] < second[1] < third[1], "a token does not rise")


def lock_scenario(cluster: core.Cluster, system: str) -> list[str]:
    scenario = {"duration": "1m", "system": system, "cluster": {"nodes": 2}}
    return [core.Cluster.write(cluster, "review.yaml", json.dumps(scenario))]  # a driver would take it for a server's file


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
