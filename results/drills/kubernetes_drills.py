"""kube-scheduler, with an API server and three members of etcd."""
import json
import re
import signal
import subprocess
import time
from typing import Any

import core
import kube_scheduler
from drill import Trial, drill, eventually, kill, others, require, stop
from etcd_drills import new_store
from ledger import Ledger

LEASE = {"LEASE": "kube-scheduler", "NAMESPACE": "kube-system"}
CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"


class Kubernetes(Ledger, kube_scheduler.KubeScheduler):
    layout = "own addresses for etcd"
    timeout = 180.0
    shutdown = 5.0

    def start_store(self, port: int, peer: int) -> list[int]:
        self.store = new_store()
        return list(self.store.clients.values())

    def close(self) -> None:
        super().close()
        self.store.close()

    def files(self) -> list[str]:
        return [self.write("scheduler.sh", "kube-scheduler --leader-elect=true\n"), *self.store.files(), "--nodes=3"]

    def kubectl(self, *words: str, text: str = "") -> str | None:
        done = subprocess.run(["kubectl", "--kubeconfig", self.path("kubeconfig"), "--cache-dir", self.path("cache"), *words],
                              input=text, capture_output=True, text=True, check=False)
        return None if done.returncode else done.stdout

    def store_value(self, server: str, key: str, value: str | None) -> bool:
        """The data is in ConfigMaps, and no scheduler has a part in it."""
        if value is None:
            return self.kubectl("delete", "--raw", f"{CONFIG_MAPS}/{key}") is not None
        text = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": key}, "data": {"value": value}})
        words = ("replace", "--raw", f"{CONFIG_MAPS}/{key}") if self.acknowledged.get(key) else ("create", "--raw", CONFIG_MAPS)
        return self.kubectl(*words, "-f", "-", text=text) is not None

    def lease(self) -> Any:
        """None while there is none."""
        return json.loads(self.kubectl("get", "lease", LEASE["LEASE"], "-n", LEASE["NAMESPACE"], "-o", "json") or "null")

    def content(self, server: str) -> dict[str, str]:
        items = json.loads(self.kubectl("get", "--raw", CONFIG_MAPS) or "{}").get("items", [])
        return {item["metadata"]["name"]: item["data"]["value"] for item in items}


def fill(trial: Trial, cluster: Kubernetes) -> None:
    trial.variables["KUBECONFIG"] = cluster.path("kubeconfig")
    cluster.write_history("api", ["api"])


def check(trial: Trial, cluster: Kubernetes) -> None:
    cluster.wait_until_calm()
    cluster.verify(trial, "api", ["api"])


@drill("kubernetes", "no_store", "two of three members of etcd are lost", Kubernetes)
def no_store(trial: Trial, cluster: Kubernetes) -> None:
    procedure, store = trial.procedure("no_store"), cluster.store
    fill(trial, cluster)
    token = int(cluster.lease()["metadata"]["resourceVersion"])
    since, survivor = len(cluster.log.lines), store.lose_quorum()
    procedure.sign.logged("failed to renew lease", cluster.servers, since)
    require(procedure.sign.attempt(**LEASE)[0] != 0, "the lease can be read")
    require(not cluster.log.wait_for(cluster.stages["leader"], since, set(cluster.servers), 0), "a replica took over")
    procedure.step("highest raft index").run(URL=store.url(survivor))
    pairs = store.pairs(survivor)
    procedure.step("Take a snapshot").run(URL=store.url(survivor), FILE="snapshot.db")
    procedure.step("Stop all API servers")
    stop(cluster, "api")
    stop(store, survivor)
    store.restore(procedure, pairs)
    procedure.step("verify that etcd's revision exceeds the highest token")
    require(store.revision() > token, "the revision has not been bumped")
    procedure.step("Start the API servers")
    cluster.start_api()
    kill(cluster, *cluster.servers)
    for server in cluster.servers:
        cluster.start(server)
    check(trial, cluster)


@drill("kubernetes", "no_candidate", "all replicas are lost", Kubernetes)
def no_candidate(trial: Trial, cluster: Kubernetes) -> None:
    procedure = trial.procedure("no_candidate", "cluster.nodes=2")
    fill(trial, cluster)
    kill(cluster, *cluster.servers)
    procedure.sign.quotes("renewTime")
    renewed = re.findall("renewTime: .*", procedure.sign.run(**LEASE))
    time.sleep(15)  # the lease duration
    require(renewed and renewed[0] in procedure.sign.run(**LEASE), "somebody renews the lease")
    procedure.step("Start a replica")
    for server in cluster.servers:
        cluster.start(server)
    check(trial, cluster)


@drill("kubernetes", "two_leaders", "the holder is frozen", Kubernetes)
def two_leaders(trial: Trial, cluster: Kubernetes) -> None:
    procedure = trial.procedure("two_leaders")
    fill(trial, cluster)
    old, holder = cluster.wait_until_calm(), procedure.sign.run(**LEASE).split()[-2]
    core.send(cluster.family(old), signal.SIGSTOP)
    eventually(lambda: set(cluster.that_wrote(cluster.stages["leader"])) & set(others(cluster, old)), "a replica takes over")
    require(holder not in procedure.sign.run(**LEASE), "the lease names the old holder")
    procedure.step("Terminate the replica")
    kill(cluster, old)
    cluster.start(old)
    check(trial, cluster)
