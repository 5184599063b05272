"""Kafka's controllers with KRaft."""
import re

import kafka
from drill import Trial, drill, eventually, kill, others, require

JMX_PORT = 9999


class Kafka(kafka.Kafka):
    profiles = ("kafka_newest",)
    layout = "own addresses"
    nice_at_start = 0

    def launch_java(self, machine: str, profile: str, *words: str) -> None:
        jmx = (f"-Dcom.sun.management.jmxremote.{option}" for option in (f"port={JMX_PORT}", "authenticate=false", "ssl=false"))
        super().launch_java(machine, profile, *jmx, "-Djava.rmi.server.hostname=" + self.addresses[machine], *words)

    def files(self) -> list[str]:
        return [server + ".properties" for server in self.servers]

    def address(self, server: str) -> str:
        return f"{self.addresses[server]}:{kafka.PORT}"


def add_tools(trial: Trial, cluster: Kafka) -> None:
    for name, tool in (("kafka-metadata-quorum.sh", "MetadataQuorumCommand"), ("kafka-jmx.sh", "JmxTool")):
        trial.add_script(name, cluster.java(cluster.profiles[0], "org.apache.kafka.tools." + tool))


def state(trial: Trial, cluster: Kafka, server: str) -> str:
    return trial.do("kafka-jmx.sh --object-name kafka.server:type=raft-metrics --attributes current-state --one-time true "
                    f"--jmx-url service:jmx:rmi:///jndi/rmi://{cluster.addresses[server]}:{JMX_PORT}/jmxrmi").split(",")[-1].strip()


def committed(status: str) -> int:
    return int(re.findall(r"HighWatermark:\s+(-?\d+)", status)[0])


@drill("kafka", "lost_quorum", "two of three controllers are away, and come back", Kafka)
def lost_quorum(trial: Trial, cluster: Kafka) -> None:
    procedure = trial.procedure("lost_quorum")
    add_tools(trial, cluster)
    leader = cluster.wait_until_calm()
    survivor = others(cluster, leader)[0]
    require(state(trial, cluster, leader) == "leader", "the metric does not show the leader")
    before = committed(procedure.sign.run(CONTROLLER=cluster.address(survivor)))
    kill(cluster, *others(cluster, survivor))
    require(procedure.sign.attempt(CONTROLLER=cluster.address(survivor))[0] != 0, "the command does not fail")
    require(state(trial, cluster, survivor) != "leader", "the survivor leads")
    step = procedure.step("Bring controllers back")
    for server in others(cluster, survivor):
        cluster.start(server)
    eventually(cluster.leader, "all follow one leader")
    status = procedure.sign.run(CONTROLLER=cluster.address(survivor))
    step.quotes("LeaderId")
    require("LeaderId" in status and committed(status) >= before > 0, "the log has lost committed records")
    eventually(lambda: committed(procedure.sign.run(CONTROLLER=cluster.address(survivor))) > committed(status), "a new record")
    trial.data = "the high watermark did not fall; a new record"
