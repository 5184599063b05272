"""What the test knows about each system: its settings, its sensible timeouts, and what vendors ship."""
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from program import Program

FILES = Path(__file__).resolve().parents[3] / "scenarios" / "systems"
ALGORITHMS = ("raft", "bully", "lease")
WITH_STORE = ("curator", "kafka_zookeeper", "kubernetes", "patroni", "lease")
# Their defaults are no healthy controls: an isolated holder causes split brain, or keeps the lock for hours.
WITHOUT_CONTROL = ("consul_lock", "etcd_lock", "postgres_lock", "redis_lock")

# What vendors ship for systems with these algorithms: k3s for etcd, and OpenShift for a lease.
LONGEST_OF_ALGORITHMS = {"raft": "5s", "lease": "270s"}

# The settings that decide when a leader counts as dead. The sensible range applies to the first one.
TIMEOUTS = {
    "consul": ["raft_multiplier"],
    "curator": ["sessionTimeoutMs", "tickTime"],
    "etcd": ["election-timeout", "heartbeat-interval"],
    "kafka": ["controller.quorum.fetch.timeout.ms", "controller.quorum.election.timeout.ms"],
    "kafka_zookeeper": ["zookeeper.session.timeout.ms", "tickTime"],
    "keepalived": ["advert_int"],
    "kubernetes": ["leader-elect-lease-duration", "leader-elect-renew-deadline", "leader-elect-retry-period"],
    "mongodb": ["electionTimeoutMillis", "heartbeatIntervalMillis"],
    "nomad": ["raft_multiplier"],
    "patroni": ["ttl", "loop_wait", "retry_timeout"],
    "redis_sentinel": ["down-after-milliseconds"],
    "vault": ["performance_multiplier"],
    "zookeeper": ["syncLimit"],
    "raft": ["election_timeout", "heartbeat_interval"],
    "bully": ["heartbeat_interval", "message_delay", "processing_delay"],
    "lease": ["lease_duration", "renew_deadline", "retry_period"],
}

# These settings buy safety: they stop writes rather than lose them.
SAFETY = ("patroni.synchronous_mode", "patroni.synchronous_mode_strict", "redis_sentinel.min-replicas-to-write")

# Switches that an operator would try against trouble.
FENCING = ("workload.guard", "fencing")
SWITCHES = {"bully": [("bully.require_majority", "true"), FENCING], "curator": [FENCING], "etcd": [("etcd.pre-vote", "true")],
            "keepalived": [("keepalived.nopreempt", "true")], "kubernetes": [FENCING], "lease": [FENCING],
            "patroni": [("patroni.failsafe_mode", "true"), ("patroni.synchronous_mode", "true")], "raft": [("raft.pre_vote", "true")],
            "redis_sentinel": [("redis_sentinel.min-replicas-to-write", "1")]}


def lease(duration: int, deadline: int, period: int) -> dict[str, int]:
    return dict(zip(TIMEOUTS["kubernetes"], (duration, deadline, period)))


VENDORS: list[tuple[str, str, dict[str, int]]] = [
    ("k3s", "etcd", {"heartbeat-interval": 500, "election-timeout": 5000}),
    ("OpenShift on a single node", "kubernetes", lease(270, 240, 60)),
    ("the official image", "zookeeper", {"initLimit": 5, "syncLimit": 2}),
    ("Bitnami", "consul", {"raft_multiplier": 1}),
    ("Kubespray", "etcd", {"heartbeat-interval": 250, "election-timeout": 5000}),
    ("OpenShift's operators", "kubernetes", lease(137, 107, 26)),
    ("Bitnami", "redis_sentinel", {"down-after-milliseconds": 60000}),
    ("HashiCorp's advice for production", "vault", {"performance_multiplier": 1}),
    ("OpenShift on slower hardware", "etcd", {"heartbeat-interval": 500, "election-timeout": 2500}),
    ("cert-manager", "kubernetes", lease(60, 40, 15)),
    ("the example in Redis's manual", "redis_sentinel", {"down-after-milliseconds": 5000, "failover-timeout": 60000}),
    ("the sidecars of CSI", "kubernetes", lease(15, 10, 5)),
    ("Apache Storm", "curator", {"sessionTimeoutMs": 20000}),
    ("Kafka before 2.5", "kafka_zookeeper", {"zookeeper.session.timeout.ms": 6000}),
    ("OpenStack's Puppet module for Neutron", "keepalived", {"advert_int": 3}),
    ("kube-vip", "kubernetes", lease(5, 3, 1)),
    ("Pigsty for a fast failover", "patroni", {"ttl": 20, "loop_wait": 5, "retry_timeout": 5}),
    ("Pigsty for wide networks", "patroni", {"ttl": 120, "loop_wait": 20, "retry_timeout": 30}),
    ("ClickHouse's manual", "zookeeper", {"syncLimit": 10}),
]
# Their settings must get an alarm. This holder acts for 300 s after a cut, but its lease ends after 270 s.
UNSAFE_VENDORS = ("OpenShift on a single node",)

SECONDS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1.0, "m": 60.0, "min": 60.0, "h": 3600.0}
NUMBER = re.compile(r"(\d+(?:\.\d+)?) ?(ns|us|ms|s|min|m|h)?")


@dataclass(frozen=True)
class Setting:
    """A number of a system, or a duration or a range of durations of an algorithm."""
    default: str
    unit: str = ""  # of a number that has none

    def size(self, value: object) -> float:
        """In seconds if the setting is a time. Of a range, the lower end counts."""
        number = NUMBER.search(str(value))
        if number is None:
            raise ValueError(f"`{value}` is not a number")
        return float(number[1]) * SECONDS.get(number[2] or self.unit, 1.0)

    def times(self, factor: float) -> int | str:
        if self.default.isdigit():
            return max(1, round(int(self.default) * factor))
        return "..".join(f"{max(1, round(self.size(end) * factor * 1e6))}us" for end in self.default.split(".."))


@dataclass
class System:
    name: str
    guard: str
    settings: dict[str, Setting]
    sensible: tuple[float, float]  # the shortest and the longest timeout, as multiples of the default

    @property
    def timeout(self) -> str:
        return TIMEOUTS[self.name][0]

    def factor(self, timeout: object) -> float:
        setting = self.settings[self.timeout]
        return setting.size(timeout) / setting.size(setting.default)


def settings_in_file(text: str) -> list[dict[str, str]]:
    block = re.split(r"^\S", text.split("\nsettings:\n")[1], maxsplit=1, flags=re.M)[0]
    return [{"name": name, "unit": "", **dict(re.findall(r"^    (unit|default): (\S+)", body, re.M))}
            for name, body in re.findall(r"^  (\S+):\n((?:    .*\n)+)", block, re.M)]


def positive_numbers(name: str, described: Any, text: str) -> dict[str, Setting]:
    if name in ALGORITHMS:
        # The other durations belong to techniques that are off, or to the store.
        return {option["name"]: Setting(option["default"]) for option in described["options"]
                if option["name"] in TIMEOUTS[name]}
    # If an algorithm has the system's name, the JSON describes only the algorithm.
    listed = described.get("settings") or settings_in_file(text)
    return {setting["name"]: Setting(setting["default"], setting["unit"]) for setting in listed
            if re.fullmatch(r"[1-9]\d*", setting.get("default", "")) and setting["name"] != "version"}


def read_system(program: Program, name: str) -> System:
    if name not in TIMEOUTS:
        raise SystemExit(f"{__file__}: add the system `{name}` to TIMEOUTS")
    described = program.ask("describe", name)
    text = "" if name in ALGORITHMS else (FILES / f"{name}.yaml").read_text(encoding="utf-8")
    system = System(name, described["natural_guard"], positive_numbers(name, described, text), (0.5, 7))
    ends = []
    for key, otherwise in zip(("shortest_timeout", "longest_timeout"), system.sensible):
        value = re.search(rf"^{key}:[^#]*?\bvalue: *([^,}}\n]+)", text, re.M)
        ends.append(system.factor(value[1]) if value else otherwise)
    ends += [system.factor(settings[system.timeout]) for _, of, settings in VENDORS if of == name]
    ends += [system.factor(LONGEST_OF_ALGORITHMS[name])] if name in LONGEST_OF_ALGORITHMS else []
    system.sensible = (min(ends), max(ends))
    return system


def read_systems(program: Program) -> dict[str, System]:
    names = [system["name"] for system in program.ask("list", "systems")["systems"] if system["name"] not in WITHOUT_CONTROL]
    return {name: read_system(program, name) for name in [*names, *ALGORITHMS]}
