"""ZooKeeper: three servers with the times of the example configuration."""
import os
import re
import socket

from core import HOST, Cluster, host_at

LIBRARIES = ["zookeeper.jar", "slf4j-log4j12.jar", "log4j-1.2.jar"]


class ZooKeeper(Cluster):
    title = "ZooKeeper"
    trials = {"kill": 100, "stop": 100, "freeze": 30}
    stages = {"looking": r" - LOOKING$", "elected": r" - LEADING - LEADER ELECTION TOOK",
              "leader": r"Have quorum of supporters.*starting up"}
    options: list[str] = []  # for the Java machine
    period = 2.0  # tickTime
    thaw_after = 1.0

    def prepare(self):
        ports = self.choose_ports(3 * len(self.servers))
        self.clients = dict(zip(self.servers, ports))
        members = "".join(f"server.{number}={HOST}:{peer}:{election}\n"
                          for number, (peer, election) in enumerate(zip(ports[3:6], ports[6:]), 1))
        self.write("log4j.properties", """log4j.rootLogger=INFO,console
log4j.appender.console=org.apache.log4j.ConsoleAppender
log4j.appender.console.layout=org.apache.log4j.PatternLayout
log4j.appender.console.layout.ConversionPattern=%p %C{1} - %m%n
""")
        for number, server in enumerate(self.servers, 1):
            os.mkdir(self.path(server))
            self.write(server + "/myid", str(number))
            self.write(server + ".cfg", f"""tickTime=2000
initLimit=10
syncLimit=5
dataDir={self.path(server)}
clientPort={self.clients[server]}
clientPortAddress={HOST}
admin.enableServer=false
4lw.commands.whitelist=srvr,conf
{members}""")

    def libraries(self) -> list[str]:
        return ["/usr/share/java/" + library for library in LIBRARIES]

    def start(self, server):
        path = ":".join([self.folder, *self.libraries()])
        self.launch(server, ["java", "-Xmx192m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                             "-Dzookeeper.jmx.log4j.disable=true", *self.options, "-cp", path,
                             "org.apache.zookeeper.server.quorum.QuorumPeerMain", self.path(server + ".cfg")])

    def mode(self, server):
        with socket.create_connection((host_at(self.clients[server]), self.clients[server]), 2) as connection:
            connection.sendall(b"srvr")
            answer = b""
            while data := connection.recv(4096):
                answer += data
        found = re.search(rb"Mode: (\w+)", answer)
        return found and found[1].decode()

    def leader(self):
        try:
            modes = [self.mode(server) for server in self.servers]
        except OSError:
            return None
        healthy = sorted(map(str, modes)) == ["follower", "follower", "leader"]
        return self.servers[modes.index("leader")] if healthy else None

    def connect(self):
        return lambda: self.mode("n1")


class AtOnce(ZooKeeper):
    """Test of an explanation: a follower whose connection was refused tries again after 1 ms instead of 100 ms."""
    trials = {"kill": 30}
    options = ["-Dzookeeper.leaderConnectDelayDuringRetryMs=1"]
