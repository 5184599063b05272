"""keepalived: three routers with the default times, each in a network namespace of its own."""
import os
import re
import subprocess

from core import Cluster
from network import new_namespace, within

ADDRESS = "10.0.0.100"
PRIORITIES = {"n1": 100, "n2": 90, "n3": 80}


class Keepalived(Cluster):
    title = "keepalived"
    stages = {"leader": r"Entering MASTER STATE"}
    delay_limit = 50.0  # the stages take seconds
    period = 1.0  # advert_int
    thaw_after = 1.0

    def prepare(self):
        self.machines = {"switch": new_namespace()}
        self.inside("switch", "ip link add switch type bridge")
        self.inside("switch", "ip link set switch up")
        for number, server in enumerate(self.servers, 1):
            self.machines[server] = new_namespace()
            self.inside(server, f"ip link add eth0 type veth peer name {server} netns {self.machines['switch'].pid}")
            self.inside(server, f"ip address add 10.0.0.{number}/24 dev eth0")
            self.inside(server, "ip link set lo up")
            self.inside(server, "ip link set eth0 up")
            self.inside("switch", f"ip link set {server} master switch up")
            self.write(server + ".conf", f"""vrrp_instance address {{
    state BACKUP
    interface eth0
    virtual_router_id 51
    priority {PRIORITIES[server]}
    advert_int 1
    virtual_ipaddress {{
        {ADDRESS}/24
    }}
}}
""")

    def command(self, server, *words):
        return within(self.machines[server].pid, *words)

    def inside(self, server, command):
        return subprocess.run(self.command(server, *command.split()), check=True, capture_output=True, text=True).stdout

    def start(self, server):
        self.launch(server, self.command(
            server, "keepalived", "--dont-fork", "--vrrp", "--log-console", "--log-detail", "--no-syslog",
            "--use-file", self.path(server + ".conf"), "--pid", self.path(server + ".pid"),
            "--vrrp_pid", self.path(server + ".vrrp.pid")), env={**os.environ, "TMPDIR": self.folder})

    def leader(self):
        holders = [server for server in self.servers if ADDRESS in self.inside(server, "ip address show dev eth0")]
        return "n1" if holders == ["n1"] else None

    def round_trips(self, count):
        answers = self.inside("n1", f"ping -c {count} -i 0.01 10.0.0.2")
        return [float(milliseconds) for milliseconds in re.findall(r"time=([\d.]+) ms", answers)]
