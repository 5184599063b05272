"""ZooKeeper."""
import os
import re
import shutil

import drivers
from core import HOST
from drill import KEYS, Trial, drill, kill, others, require
from java import JAVA, jars


class ZooKeeper(drivers.ZooKeeper):
    def __init__(self) -> None:
        super().__init__({})

    def libraries(self) -> list[str]:
        return [jars("zookeeper")]


def fill(trial: Trial, cluster: ZooKeeper) -> None:
    trial.add_script("zkCli.sh", [*JAVA, "-cp", jars("zookeeper"), "org.apache.zookeeper.ZooKeeperMain"])
    trial.do(f"printf 'create /%s\\n' {' '.join(KEYS)} | zkCli.sh -server {HOST}:{cluster.clients['n1']}")


def keys(trial: Trial, cluster: ZooKeeper, server: str) -> list[str]:
    return re.findall(r"\w+", trial.do(f"zkCli.sh -server {HOST}:{cluster.clients[server]} ls /"))


@drill("zookeeper", "lost_quorum", "two of three servers are lost", ZooKeeper)
def lost_quorum(trial: Trial, cluster: ZooKeeper) -> None:
    procedure = trial.procedure("lost_quorum")
    fill(trial, cluster)
    survivor = others(cluster, cluster.wait_until_calm())[0]  # its `myid` is lower than that of an empty server
    lost = others(cluster, survivor)[::-1]
    kill(cluster, *lost)
    procedure.sign.shows("This ZooKeeper instance is not currently serving requests", HOST=HOST, PORT=cluster.clients[survivor])
    procedure.step("copy their `dataDir`")
    shutil.copytree(cluster.path(survivor), cluster.path("copy"))
    procedure.step("Replace lost servers by empty ones")
    step = procedure.step("Wait until each new server")
    for server in lost:
        shutil.rmtree(cluster.path(server))
        os.mkdir(cluster.path(server))
        cluster.write(server + "/myid", server[1:])
        cluster.start(server)
        step.shows("Mode: follower", HOST=HOST, PORT=cluster.clients[server])
    require(cluster.wait_until_calm() == survivor, "an empty server leads")
    trial.keeps(keys(trial, cluster, lost[-1]), KEYS, "nodes")
