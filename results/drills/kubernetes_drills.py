"""kube-scheduler, with an API server and three members of etcd."""
import json
import re
import signal
import time

import core
import kube_scheduler
from drill import KEYS, Trial, drill, eventually, kill, others, require, stop
from etcd_drills import new_store

LEASE = {"LEASE": "kube-scheduler", "NAMESPACE": "kube-system"}


class Kubernetes(kube_scheduler.KubeScheduler):
    timeout = 180.0
    shutdown = 5.0

    def start_store(self, port: int, peer: int) -> list[int]:
        self.store = new_store()
        return list(self.store.clients.values())

    def close(self) -> None:
        super().close()
        self.store.close()


def fill(trial: Trial, cluster: Kubernetes) -> None:
    trial.variables["KUBECONFIG"] = cluster.path("kubeconfig")
    items = [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": key}} for key in KEYS]
    trial.do("kubectl create -f " + cluster.write("data.json", json.dumps({"apiVersion": "v1", "kind": "List", "items": items})))


def check(trial: Trial, cluster: Kubernetes) -> None:
    cluster.wait_until_calm()
    trial.keeps(trial.do("kubectl get configmaps -o jsonpath='{.items[*].metadata.name}'").split(), KEYS, "objects")


@drill("kubernetes", "no_store", "two of three members of etcd are lost", Kubernetes)
def no_store(trial: Trial, cluster: Kubernetes) -> None:
    procedure, store = trial.procedure("no_store"), cluster.store
    fill(trial, cluster)
    since, survivor = len(cluster.log.lines), store.lose_quorum()
    procedure.sign.logged("failed to renew lease", cluster.servers, since)
    require(procedure.sign.attempt(**LEASE)[0] != 0, "the lease can be read")
    require(not cluster.log.wait_for(cluster.stages["leader"], since, set(cluster.servers), 0), "a replica took over")
    procedure.step("highest raft index").run(URL=store.url(survivor))
    procedure.step("Save its data").run(URL=store.url(survivor), FILE="snapshot.db")
    procedure.step("Stop all API servers")
    stop(cluster, "api")
    stop(store, survivor)
    store.restore(procedure)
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
    procedure.step("End the process")
    kill(cluster, old)
    cluster.start(old)
    check(trial, cluster)
