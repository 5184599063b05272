"""One change for each system. `review` reads the files of the running cluster, and must ride out longer hiccups."""
import json
import os
import re
import shlex
import signal
import time
from collections.abc import Callable
from contextlib import suppress

import core
import etcd_drills
import hashicorp_drills
import kafka_drills
import kubernetes_drills
import zookeeper_clients
from change import Change
from core import Cluster, ask, host_at
from drill import HERE, Trial, drill, eventually, kill, own_address, require, stop
from etcd_drills import Etcd
from hashicorp_drills import Consul, Nomad, Vault
from java import JAVA, JavaCluster, jars
from keepalived_drills import Keepalived
from mongodb_drills import MongoDB
from patroni_drills import Patroni
from redis_drills import Redis, answers_ok
from zookeeper_drills import ZooKeeper


def files(cluster: Cluster, ending: str) -> list[str]:
    return [server + ending for server in cluster.servers]


def last_logged(cluster: Cluster, server: str, pattern: str) -> str | None:
    found = [match[1] for _, writer, text in cluster.log.lines if writer == server and (match := re.search(pattern, text))]
    return found[-1] if found else None


@drill("etcd", "rollout", "`election-timeout` in YAML; restarts", Etcd)
def etcd_rollout(trial: Trial, cluster: Etcd) -> None:
    change = Change(trial, "election-timeout", *files(cluster, ".yml"), "--ride-out=3s")
    trial.variables["ETCDCTL_ENDPOINTS"] = cluster.url("n1")
    require(trial.hint("etcdctl member list").count("started") == 3, "the list lacks members")
    cluster.write_history("n1", cluster.servers)
    change.edit()
    change.says("restart one server at a time")
    change.says("Before each restart")
    kill(cluster, "n3")
    require(change.wait_for().attempt()[1].count(" is healthy") < 3, "the command allows a restart that would lose quorum")
    cluster.start("n3")
    change.restart_each(lambda server: cluster.put(server, "meanwhile"), wait=lambda _: change.wait_for().until(
        lambda output: output.count(" is healthy") == 3, "all are healthy"))
    change.has_effect(lambda server: last_logged(cluster, server, r'"election-timeout":"([\d.]+)s"'), f"{int(change.value) / 1000:g}")
    cluster.verify(trial, "n1", cluster.servers)


class EtcdWithArguments(etcd_drills.OneDirectory):
    """There is neither k3s nor a kubelet, so this takes the arguments from k3s's file at each start."""

    def prepare(self) -> None:
        super().prepare()
        self.write("k3s.yaml", "cluster-init: true\netcd-arg:\n  - heartbeat-interval=100\n  - election-timeout=1000\n")

    def start(self, server: str, data: str | None = None) -> None:
        with open(self.path("k3s.yaml"), encoding="utf8") as file:
            self.flags = tuple("--" + argument for argument in re.findall(r"(?m)^  - (\S+)$", file.read()))
        self.launch(server, ["etcd", "--name", server, "--data-dir", self.data_dir(server), *self.flags,
                             "--listen-client-urls", self.url(server), "--advertise-client-urls", self.url(server),
                             "--listen-peer-urls", self.peers[server], "--initial-advertise-peer-urls", self.peers[server],
                             "--initial-cluster", self.members()])


@drill("etcd", "rollout", "`election-timeout` in arguments that another program passes on; restarts", EtcdWithArguments)
def arguments_rollout(trial: Trial, cluster: EtcdWithArguments) -> None:
    change = Change(trial, "election-timeout", "k3s.yaml", "--nodes=3", "--ride-out=3s")
    cluster.write_history("n1", cluster.servers)
    change.edit()
    change.says("restart one server at a time with the new arguments, keeping its data directory")
    change.restart_each(lambda server: cluster.put(server, "meanwhile"), wait=lambda _: eventually(
        lambda: trial.shell(f"etcdctl --endpoints={cluster.url('n1')} endpoint health --cluster")[0] == 0, "all are healthy"))
    change.has_effect(lambda server: last_logged(cluster, server, r'"election-timeout":"([\d.]+)s"'), f"{int(change.value) / 1000:g}")
    cluster.verify(trial, "n1", cluster.servers)


def roll_out_multiplier(trial: Trial, cluster: Consul | Nomad) -> Change:
    change = Change(trial, "raft_multiplier", *files(cluster, ".json"), "--ride-out=2s")
    trial.variables = cluster.variables(hashicorp_drills.fill(cluster))
    require(trial.hint(trial.system + " operator raft list-peers").count(" true ") == 3, "the list lacks servers")
    change.edit()
    change.says(health := "/v1/operator/autopilot/health")

    def is_healthy(server: str) -> bool:
        answer = ask(cluster.ports[server]["http"], "GET", health) or {}
        return [member["Healthy"] and member["Voter"] for member in answer.get("Servers", [])] == [True] * 3

    change.restart_each(lambda server: cluster.put(server, "meanwhile"),
                        wait=lambda server: eventually(lambda: is_healthy(server), "all are healthy"))
    cluster.verify(trial, "n1", cluster.servers)
    return change


@drill("consul", "rollout", "`raft_multiplier` in JSON; restarts", Consul)
def consul_rollout(trial: Trial, cluster: Consul) -> None:
    change = roll_out_multiplier(trial, cluster)
    change.has_effect(lambda server: ask(cluster.ports[server]["http"], "GET", "/v1/agent/self")["DebugConfig"]
                      ["ConsulRaftElectionTimeout"], change.value + "s")


@drill("nomad", "rollout", "`raft_multiplier` in JSON; restarts", Nomad)
def nomad_rollout(trial: Trial, cluster: Nomad) -> None:
    roll_out_multiplier(trial, cluster).has_effect(
        lambda server: ask(cluster.ports[server]["http"], "GET", "/v1/agent/self")["config"]["Server"]["RaftMultiplier"])


@drill("vault", "rollout", "`performance_multiplier` in HCL; restarts with unsealing", Vault)
def vault_rollout(trial: Trial, cluster: Vault) -> None:
    change = Change(trial, "performance_multiplier", *files(cluster, ".hcl"), "--ride-out=2s")
    trial.variables = cluster.variables(hashicorp_drills.fill(cluster))
    require(trial.hint("vault operator raft list-peers").count(" true") == 3, "the list lacks servers")
    change.edit()
    change.says("restart and unseal one server at a time, the active one last")

    def wait(_: str) -> None:
        change.wait_for().until(lambda output: re.findall(r"(?s)Name: +\w+.*?Healthy: +(\w+)", output) == ["true"] * 3,
                                "all are healthy")

    change.restart_each(lambda server: cluster.put(server, "meanwhile"), cluster.start_and_unseal, wait)
    change.has_effect(lambda server: last_logged(cluster, server, r"LeaderLeaseTimeout:(\d+)"), int(change.value) * 500_000_000)
    cluster.verify(trial, leader := cluster.wait_until_calm(), [leader])


@drill("zookeeper", "rollout", "`syncLimit` in zoo.cfg; restarts", ZooKeeper)
def zookeeper_rollout(trial: Trial, cluster: ZooKeeper) -> None:
    change = Change(trial, "syncLimit", *files(cluster, ".cfg"), "--ride-out=15s")
    cluster.write_history("n1", cluster.servers)
    trial.add_script("zkCli.sh", [*JAVA, "-cp", jars("zookeeper"), "org.apache.zookeeper.ZooKeeperMain"])
    require(trial.hint("zkCli.sh -server <HOST>:<PORT> config", **cluster.address("n1")).count(":participant") == 3, "the list lacks servers")
    change.edit()
    change.says("restart one server at a time, the leader last")
    change.restart_each(lambda server: cluster.put(server, "meanwhile"))
    change.has_effect(lambda server: trial.do(
        "printf conf | nc {HOST} {PORT} | sed -n s/^syncLimit=//p".format(**cluster.address(server))).strip())
    cluster.verify(trial, "n1", cluster.servers)


@drill("kafka", "rollout", "`controller.quorum.fetch.timeout.ms` in server.properties; restarts", kafka_drills.Kafka)
def kafka_rollout(trial: Trial, cluster: kafka_drills.Kafka) -> None:
    setting = "controller.quorum.fetch.timeout.ms"
    change = Change(trial, setting, *files(cluster, ".properties"), "--ride-out=3s")
    change.edit()
    change.says("restart one controller at a time, the active one last")

    def commits(server: str) -> bool:
        with suppress(OSError):
            before = cluster.quorum(server)
            time.sleep(1)
            after = cluster.quorum(server)
            return bool(before and after and after[0] > before[0])
        return False

    change.restart_each(commits)
    change.has_effect(lambda server: last_logged(cluster, server, setting + r" = (\d+)"))


def topic(trial: Trial, cluster: JavaCluster, action: str) -> str:
    """Runs Topic.java, and returns its last line."""
    brokers = ",".join(f"{cluster.addresses[server]}:9092" for server in cluster.servers)
    words = cluster.java(cluster.profiles[0], os.path.join(HERE, "Topic.java"), brokers, action)
    return trial.do(shlex.join(words) + " | tail -n 1").strip()


class KafkaWithBrokers(kafka_drills.Kafka):
    """Each controller is a broker too."""
    settings = "log.cleaner.dedupe.buffer.size=2097152\nmin.insync.replicas=2\n"

    def write(self, name: str, text: str) -> str:
        text = text.replace("process.roles=controller", "process.roles=broker,controller")
        return super().write(name, re.sub(r"(?m)^listeners=CONTROLLER://(.*):\d+$", r"\g<0>,PLAINTEXT://\1:9092", text))


@drill("kafka", "rollout", "likewise, with controllers that are brokers too", KafkaWithBrokers)
def combined_rollout(trial: Trial, cluster: KafkaWithBrokers) -> None:
    setting = "controller.quorum.fetch.timeout.ms"
    change = Change(trial, setting, *files(cluster, ".properties"), "--ride-out=3s")
    topic(trial, cluster, "fill")
    change.edit()
    change.says("if they are brokers too, until no partition is under-replicated")

    def takes_a_write(_: str) -> bool:
        require(topic(trial, cluster, "add") == "added", "the topic takes no message")
        require(topic(trial, cluster, "under-replicated") == "1", "the check allows a second restart")
        return True

    def wait(_: str) -> None:
        eventually(cluster.leader, "all controllers have caught up")
        eventually(lambda: topic(trial, cluster, "under-replicated") == "0", "all replicas are in sync")

    change.restart_each(takes_a_write, wait=wait)
    change.has_effect(lambda server: last_logged(cluster, server, setting + r" = (\d+)"))
    require(topic(trial, cluster, "count") == "53", "the topic has lost messages")
    trial.data = "the 50 messages of a topic, and one from each restart"


class KafkaZooKeeper(zookeeper_clients.KafkaZooKeeper):
    nice_at_start = 0


class Curator(zookeeper_clients.Curator):
    nice_at_start = 0


def restart_clients(cluster: zookeeper_clients.ZooKeeperClients, change: Change, wait: Callable[[str], object] | None = None) -> None:
    def leads(server: str) -> bool:
        pattern = cluster.stages["leader"]
        return [writer for _, writer, text in cluster.log.lines if re.search(pattern, text)][-1] == server

    change.restart_each(leads, wait=wait)
    change.has_effect(lambda server: last_logged(cluster, server, r"negotiated timeout = (\d+)"))


@drill("kafka_zookeeper", "rollout", "`zookeeper.session.timeout.ms` in server.properties; restarts", KafkaZooKeeper)
def kafka_zookeeper_rollout(trial: Trial, cluster: KafkaZooKeeper) -> None:
    change = Change(trial, "zookeeper.session.timeout.ms", *files(cluster, ".properties"), "--ride-out=10s")
    change.edit()
    change.says("restart one broker at a time, the controller last")
    change.says("Before each restart, wait until no partition is under-replicated")
    topic(trial, cluster, "fill")
    restart_clients(cluster, change, lambda _: eventually(lambda: topic(trial, cluster, "under-replicated") == "0", "all replicas are in sync"))
    require(topic(trial, cluster, "count") == "50", "the topic has lost messages")
    trial.data = "the 50 messages of a topic"


@drill("curator", "rollout", "`sessionTimeoutMs` in the program; restarts", Curator)
def curator_rollout(trial: Trial, cluster: Curator) -> None:
    scenario = {"duration": "1m", "system": "curator", "cluster": {"nodes": 3},
                "curator": {"sessionTimeoutMs": int(cluster.session_timeout), "tickTime": cluster.tick}}
    change = Change(trial, "sessionTimeoutMs", cluster.write("review.yaml", json.dumps(scenario)), "--ride-out=3s")
    cluster.session_timeout = change.value
    change.says("restart one instance at a time")
    restart_clients(cluster, change)


def reload_keepalived(trial: Trial, cluster: Keepalived, setting: str, stall: int, label: str) -> None:
    """`label` names the setting in the state that keepalived writes."""
    change, since = Change(trial, setting, *files(cluster, ".conf"), f"--ride-out={stall}s"), len(cluster.log.lines)
    change.edit()
    change.says("reload keepalived on all machines at the same time")
    core.send([cluster.processes[server].pid for server in cluster.servers], signal.SIGHUP)
    require(not cluster.log.wait_for("Entering (MASTER|FAULT) STATE", since, {"n2", "n3"}, 2.5 * stall)
            and cluster.leader(), "the address has moved")

    def value(server: str) -> str | None:
        trial.do("rm -f keepalived.data")
        cluster.processes[server].send_signal(signal.SIGUSR1)  # it writes its state into this file
        time.sleep(1)
        return trial.shell(rf"sed -n 's/^ *{label} = \([0-9]*\).*/\1/p' keepalived.data")[1].strip()

    change.has_effect(value)


@drill("keepalived", "rollout", "`advert_int` in keepalived.conf; a reload", Keepalived)
def keepalived_rollout(trial: Trial, cluster: Keepalived) -> None:
    reload_keepalived(trial, cluster, "advert_int", 12, "Advert interval")


class KeepalivedWithShortDownTimer(Keepalived):
    """`review` leaves the standard's value of 3 alone if a longer `advert_int` helps, too."""

    def write(self, name: str, text: str) -> str:
        return super().write(name, text.replace("advert_int 1\n", "advert_int 1\n    down_timer_adverts 2\n"))


@drill("keepalived", "rollout", "`down_timer_adverts`, likewise", KeepalivedWithShortDownTimer)
def down_timer_rollout(trial: Trial, cluster: Keepalived) -> None:
    reload_keepalived(trial, cluster, "down_timer_adverts", 3, "Down timer adverts")


class RedisWithHighQuorum(Redis):
    quorum = 3


def set_on_sentinels(trial: Trial, cluster: Redis, setting: str, *options: str) -> None:
    change = Change(trial, setting, *(sentinel + ".conf" for sentinel in cluster.sentinels), *options)
    cluster.fill()
    for sentinel in cluster.sentinels:
        values = {"SENTINEL_HOST": host_at(cluster.ports[sentinel]), "SENTINEL_PORT": cluster.ports[sentinel]}
        require("slaves=2" in trial.hint("redis-cli -h <SENTINEL_HOST> -p <SENTINEL_PORT> INFO sentinel", **values),
                "the sentinel does not count the replicas")
        answers_ok(change.commands(), **values)
        require(cluster.put("n1", "meanwhile"), "the master takes no writes")
    change.has_effect(lambda sentinel: re.findall(setting + r"\r\n\$\d+\r\n(\d+)", cluster.ask(sentinel, "SENTINEL MASTER group"))[0],
                      members=cluster.sentinels)
    cluster.verify(trial, leader := cluster.wait_until_calm(), [leader])


@drill("redis_sentinel", "rollout", "`down-after-milliseconds` by a command", Redis)
def timeout_rollout(trial: Trial, cluster: Redis) -> None:
    set_on_sentinels(trial, cluster, "down-after-milliseconds", "--ride-out=10s")


@drill("redis_sentinel", "rollout", "`quorum` by a command", RedisWithHighQuorum)
def quorum_rollout(trial: Trial, cluster: Redis) -> None:
    set_on_sentinels(trial, cluster, "quorum")


def known_sentinels(cluster: Redis, sentinel: str) -> int:
    """0 while it starts."""
    with suppress(OSError):
        return int(re.findall(r"sentinels=(\d+)", cluster.ask(sentinel, "INFO sentinel"))[0])
    return 0


@drill("redis_sentinel", "rollout", "`down-after-milliseconds` for containers; new sentinels at new addresses", Redis)
def container_rollout(trial: Trial, cluster: Redis) -> None:
    compose = {"services": {"sentinel": {"image": "bitnami/redis-sentinel", "deploy": {"replicas": 3},
                                         "environment": {"REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS": 5000}}}}
    change = Change(trial, "down-after-milliseconds", cluster.write("compose.json", json.dumps(compose)), "--nodes=3", "--ride-out=10s")
    change.says("replace one sentinel's container at a time")
    cluster.fill()
    for number, sentinel in enumerate(cluster.sentinels, 21):
        stop(cluster, sentinel)
        own_address(number, cluster.ports[sentinel])
        os.rmdir(cluster.path(sentinel))
        cluster.start_sentinel(sentinel, int(change.value))
        eventually(lambda: known_sentinels(cluster, sentinel) >= 3, "the new sentinel knows the others")
    eventually(lambda: known_sentinels(cluster, "s1") == 5, "the first new sentinel counts the replaced ones")

    change.says(f"`{(reset := 'SENTINEL RESET *')}` on each sentinel, 30 s apart")
    for sentinel in cluster.sentinels:
        require(cluster.ask(sentinel, reset).startswith(":1"), "the sentinel refuses the reset")
        time.sleep(30)
    trial.seen.add(reset)
    require([known_sentinels(cluster, sentinel) for sentinel in cluster.sentinels] == [3] * 3, "a replaced sentinel still counts")
    kill(cluster, "n1", "s3")
    cluster.verify(trial, leader := cluster.successor("s1"), [leader])


def edit_config(trial: Trial, cluster: Patroni, setting: str) -> str:
    """Returns the primary."""
    change, primary = Change(trial, setting, *files(cluster, ".yml")), cluster.fill()
    trial.variables["PATRONICTL_CONFIG_FILE"] = "n1.yml"
    require("Leader" in trial.hint("patronictl list"), "the list has no leader")
    change.commands().run(PATRONI_YML="n1.yml")
    require(f"{setting}: true" in trial.hint("patronictl show-config"), "the configuration lacks the setting")
    time.sleep(2 * cluster.dynamic["loop_wait"])
    require(cluster.wait_until_calm() == primary, "the leader has changed")
    cluster.check(trial)
    return primary


@drill("patroni", "rollout", "`failsafe_mode` by a command", Patroni)
def failsafe_rollout(trial: Trial, cluster: Patroni) -> None:
    primary = edit_config(trial, cluster, "failsafe_mode")
    cluster.store.lose_quorum()
    time.sleep(2 * cluster.dynamic["ttl"])
    require(cluster.put(primary, "without a store"), "the primary does not outlast its store")


@drill("patroni", "rollout", "`synchronous_mode` by a command", Patroni)
def synchronous_rollout(trial: Trial, cluster: Patroni) -> None:
    primary = edit_config(trial, cluster, "synchronous_mode")
    eventually(lambda: "sync" in (cluster.sql(primary, "SELECT sync_state FROM pg_stat_replication") or []), "a synchronous standby")


@drill("mongodb", "rollout", "`electionTimeoutMillis` by commands", MongoDB)
def mongodb_rollout(trial: Trial, cluster: MongoDB) -> None:
    primary = cluster.fill()
    file = cluster.write("conf.js", trial.hint("mongosh <MEMBER> --eval 'rs.conf()'", MEMBER=cluster.host(primary)))
    change = Change(trial, "electionTimeoutMillis", file, "--ride-out=5s")
    change.run_in_mongosh(cluster.host(primary))
    change.has_effect(lambda server: cluster.command(server, "replSetGetConfig")["config"]["settings"]["electionTimeoutMillis"])
    require(cluster.wait_until_calm() == primary, "the primary has changed")
    cluster.check(trial, primary)


class KubernetesWithManifest(kubernetes_drills.Kubernetes):
    def prepare(self) -> None:
        super().prepare()
        self.write("kube-scheduler.yaml", """apiVersion: v1
kind: Pod
metadata:
  name: kube-scheduler
spec:
  containers:
    - name: kube-scheduler
      image: registry.k8s.io/kube-scheduler:v1.34.3
      command:
        - kube-scheduler
        - --leader-elect=true
""")

    def start(self, server: str) -> None:
        """There is no kubelet, so this takes the flags from the manifest."""
        with open(self.path("kube-scheduler.yaml"), encoding="utf8") as file:
            self.flags = tuple(re.findall(r"(?m)^        - (--\S+)$", file.read()))
        super().start(server)


@drill("kubernetes", "rollout", "`leader-elect-lease-duration` in a manifest; restarts", KubernetesWithManifest)
def kubernetes_rollout(trial: Trial, cluster: KubernetesWithManifest) -> None:
    change = Change(trial, "leader-elect-lease-duration", "kube-scheduler.yaml", "--nodes=3", "--ride-out=15s")
    kubernetes_drills.fill(trial, cluster)
    trial.hint("kubectl get pods")
    change.edit()
    change.says("restart one replica at a time")
    change.restart_each(lambda server: server in cluster.that_wrote(cluster.stages["leader"]))
    change.has_effect(lambda _: trial.do("kubectl get lease kube-scheduler -n kube-system -o jsonpath={.spec.leaseDurationSeconds}"),
                      change.value.removesuffix("s"))
    kubernetes_drills.check(trial, cluster)
