"""Machines of a cluster: each is a network namespace, with a cable to the namespace of the measurement.

The measurement routes between the machines, so it can drop or delay their packets without the sender's knowledge. The
namespaces have no names. So they vanish together with the processes that hold them.
"""
import fcntl
import itertools
import os
import select
import struct
import subprocess
import threading
import time
from collections import deque
from collections.abc import Iterable

subnets = itertools.count(1)  # Linux removes the cables of an earlier cluster only after a while


def new_namespace() -> subprocess.Popen[bytes]:
    """Starts a process that holds a new network namespace."""
    if os.geteuid() != 0:
        raise PermissionError("only root may create the network of the servers")
    process = subprocess.Popen(["unshare", "--net", "sleep", "infinity"], start_new_session=True)
    end = time.monotonic() + 10
    while os.readlink(f"/proc/{process.pid}/ns/net") == os.readlink("/proc/self/ns/net"):
        if time.monotonic() > end:
            raise TimeoutError("unshare did not create a network namespace within 10 s")
        time.sleep(0.01)
    return process


def within(holder: int, *words: str) -> list[str]:
    """The command that runs another one in the namespace of a process."""
    return ["nsenter", f"--net=/proc/{holder}/ns/net", *words]


def feed(command: list[str], text: str) -> None:
    subprocess.run(command, check=True, text=True, input=text)


def echo_later(device: int, seconds: float) -> None:
    """Writes each packet of a TUN device back to it after a delay."""
    waiting: deque[tuple[float, bytes]] = deque()
    while True:
        timeout = max(0, waiting[0][0] - time.monotonic()) if waiting else None
        if select.select([device], [], [], timeout)[0]:
            waiting.append((time.monotonic() + seconds, os.read(device, 65536)))
        while waiting and waiting[0][0] <= time.monotonic():
            os.write(device, waiting.popleft()[1])


def set_kernel(name: str, value: int) -> None:
    with open("/proc/sys/net/ipv4/" + name, "w", encoding="utf8") as setting:
        setting.write(str(value))


class Network:
    """Only for a process that has called core.isolate()."""

    def __init__(self, machines: Iterable[str]) -> None:
        self.numbers = {machine: next(subnets) for machine in machines}
        self.holders: dict[str, int] = {}
        self.addresses: dict[str, str] = {}
        for machine in self.numbers:
            self.boot(machine)
        set_kernel("ip_forward", 1)
        feed(["nft", "-f", "-"], """add table ip cuts
flush table ip cuts
add set ip cuts off { type ipv4_addr; }
add set ip cuts blocked { type ipv4_addr . ipv4_addr; }
add chain ip cuts between { type filter hook forward priority 0; }
add rule ip cuts between ip saddr @off drop
add rule ip cuts between ip daddr @off drop
add rule ip cuts between ip saddr . ip daddr @blocked drop
""")

    def boot(self, machine: str) -> None:
        """Gives the machine a new namespace. After a reboot, it has its old address, and knows no connection."""
        number = self.numbers[machine]
        if machine in self.holders:
            feed(["ip", "-batch", "-"], f"link delete cable{number}\n")
        holder = self.holders[machine] = new_namespace().pid
        subnet = f"10.{number // 256}.{number % 256}"
        self.addresses[machine] = subnet + ".2"
        feed(["ip", "-batch", "-"], f"link add cable{number} type veth peer name eth0 netns {holder}\n"
             f"address add {subnet}.1/24 dev cable{number}\nlink set cable{number} up\n")
        # CUBIC is Linux's default, but not that of every machine.
        feed(within(holder, "ip", "-batch", "-"), f"address add {subnet}.2/24 dev eth0\nlink set lo up\n"
             f"link set eth0 up\nroute add default via {subnet}.1 congctl cubic\n")

    def delay(self, seconds: float) -> None:
        """Delays every packet between two machines from now on. Not every kernel has netem, so a thread does it."""
        set_interface, tun_without_header = 0x400454CA, 0x1001
        device = os.open("/dev/net/tun", os.O_RDWR)
        fcntl.ioctl(device, set_interface, struct.pack("16sH22x", b"detour", tun_without_header))
        cables = [f"cable{number}" for number in self.numbers.values()]
        for interface in ("all", "detour", *cables):
            set_kernel(f"conf/{interface}/rp_filter", 0)
        threading.Thread(target=echo_later, args=(device, seconds), daemon=True).start()
        feed(["ip", "-batch", "-"], "link set detour up\nroute add default dev detour table 1\n"
             + "".join(f"rule add iif {cable} table 1\n" for cable in cables))

    def block(self, sender: str, receiver: str) -> None:
        """Drops the packets of one direction."""
        feed(["nft", "-f", "-"], f"add element ip cuts blocked {{ {self.addresses[sender]} . {self.addresses[receiver]} }}\n")

    def cut(self, machine: str) -> None:
        """Drops all packets between this machine and the others. The measurement still reaches every machine."""
        feed(["nft", "-f", "-"], f"add element ip cuts off {{ {self.addresses[machine]} }}\n")

    def heal(self) -> None:
        feed(["nft", "-f", "-"], "flush set ip cuts off\nflush set ip cuts blocked\n")
