"""What the Java programs from Maven Central have in common: their jars, their machines, and their start."""
import hashlib
import os
import shutil
import socket
import struct
import subprocess
import tempfile

from core import ACTIONS, CUT, HOST, Cluster, set_session_priority
from network import Network, within

HERE = os.path.dirname(os.path.abspath(__file__))
CACHE = os.environ.get("CONCLAVE_CACHE") or os.path.join(HERE, "../../build")
# Many machines share few processors, and start often.
JAVA = ["java", "-Xmx256m", "-XX:+UseSerialGC", "-Xmn128m", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
        "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote", "-Duser.timezone=UTC"]
LOGGING = """log4j.rootLogger=INFO,console
log4j.appender.console=org.apache.log4j.ConsoleAppender
log4j.appender.console.layout=org.apache.log4j.PatternLayout
log4j.appender.console.layout.ConversionPattern=[%d] %p %m (%c)%n
"""


def jars(profile: str) -> str:
    """The class path of a profile of pom.xml. Downloads the jars if the cache lacks them."""
    pom = os.path.join(HERE, "pom.xml")
    with open(pom, "rb") as text:
        folder = os.path.join(CACHE, "jars", hashlib.sha256(text.read()).hexdigest()[:12], profile)
    if not os.path.isdir(folder):
        os.makedirs(os.path.dirname(folder), exist_ok=True)
        partial = tempfile.mkdtemp(dir=os.path.dirname(folder))
        if subprocess.run(["mvn", "--batch-mode", "--quiet", "--file", pom, "--activate-profiles", profile,
                           "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies",
                           "-DexcludeGroupIds=ch.qos.logback", "-DoutputDirectory=" + partial], check=False).returncode:
            shutil.rmtree(partial)
            raise OSError(f"mvn could not download the jars of {profile}")
        try:
            os.rename(partial, folder)
        except OSError:  # another measurement was faster
            shutil.rmtree(partial)
    return os.path.join(folder, "*")


def exchange(connection: socket.socket, request: bytes) -> bytes:
    """Sends a request and returns the answer. Kafka and ZooKeeper put the length in front of both."""
    connection.sendall(struct.pack(">i", len(request)) + request)
    answer = b""
    while len(answer) < 4 or len(answer) < 4 + int.from_bytes(answer[:4], "big"):
        if not (data := connection.recv(65536)):
            raise ConnectionError("the server closed the connection")
        answer += data
    return answer[4:]


class JavaCluster(Cluster):
    trials = dict.fromkeys((*ACTIONS, CUT), 20)
    delay_limit = 50.0
    profiles: tuple[str, ...] = ()  # of pom.xml; the first one is that of the servers
    other_machines: tuple[str, ...] = ()
    nice_at_start = 10  # so that a start does not disturb the measurements of other clusters
    ready = ""  # pattern of the log line that ends the start of a server

    @classmethod
    def download(cls) -> None:
        for profile in cls.profiles:
            jars(profile)

    def prepare(self) -> None:
        self.network = Network(self.servers + self.other_machines)
        self.addresses = self.network.addresses
        self.starts: dict[str, int] = {}  # the length of the log at the last start of each server
        self.write("log4j.properties", LOGGING)
        # Java looks up the names of addresses, and would wait for a name server that is out of reach.
        self.write("hosts", f"{HOST} localhost {socket.gethostname()}\n"
                   + "".join(f"{address} {machine}\n" for machine, address in self.addresses.items()))

    def java(self, profile: str, *words: str) -> list[str]:
        return [*JAVA, "-Djdk.net.hosts.file=" + self.path("hosts"), "-cp", f"{self.folder}:{jars(profile)}", *words]

    def launch_java(self, machine: str, profile: str, *words: str) -> None:
        self.starts[machine] = len(self.log.lines)
        self.launch(machine, within(self.network.holders[machine], *self.java(profile, *words)))
        set_session_priority(self.processes[machine].pid, self.nice_at_start)

    def all_have_started(self) -> bool:
        return all(self.log.wait_for(self.ready, self.starts[server], {server}, 0) for server in self.servers)
