"""What the measurements of all systems have in common: processes, their log lines, and trials.

A trial kills, stops, freezes or cuts off the leader of a healthy cluster, and waits until another server leads.
"""
import csv
import ctypes
import fcntl
import http.client
import json
import os
import random
import re
import selectors
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time
from collections import deque
from collections.abc import Callable
from datetime import datetime, timezone
from typing import Any

from distance import quantile
from network import Network

ACTIONS = ("kill", "stop", "freeze")
CUT = "cut"  # one more action, for clusters that have a network
ENDED = "(ended)"  # stands in the log after the last line of a process
HOST = "127.0.0.1"
HOSTS: dict[int, str] = {}  # the ports whose servers listen at another address
GIVEN_PORTS: deque[int] = deque(maxlen=5000)  # the latest of free_ports(); their servers may not listen yet
now = time.monotonic
real_time = False  # whether priority is real-time priority, with which busy servers can stall the machine


def raise_priority(thread, level, inherited=False):
    """Lets a thread run before the ordinary work of the machine, if we may."""
    policy = (os.SCHED_RR if real_time else os.SCHED_OTHER) | (0 if inherited else os.SCHED_RESET_ON_FORK)
    try:
        os.sched_setscheduler(thread, policy, os.sched_param(level if real_time else 0))
        os.setpriority(os.PRIO_PROCESS, thread, -10)
    except (PermissionError, ProcessLookupError):
        pass


def set_session_priority(process: int, nice: int) -> None:
    """Linux can share the processors among sessions first ("autogroup"), whatever the priority of their threads."""
    try:
        with open(f"/proc/{process}/autogroup", "w", encoding="utf8") as group:
            group.write(str(nice))
    except OSError:
        pass


def isolate() -> None:
    """Moves this process, before it has threads, into a network that has only loopback. Some servers call home."""
    new_network, new_users, set_flags, up = 0x40000000, 0x10000000, 0x8914, 1
    user, group = os.geteuid(), os.getegid()
    if ctypes.CDLL(None, use_errno=True).unshare(new_network | (new_users if user else 0)) != 0:
        raise OSError(f"cannot create a network namespace: {os.strerror(ctypes.get_errno())}")
    if user:
        for name, text in (("setgroups", "deny"), ("uid_map", f"{user} {user} 1"), ("gid_map", f"{group} {group} 1")):
            with open("/proc/self/" + name, "w", encoding="utf8") as file:
                file.write(text)
    with socket.socket() as handle:
        fcntl.ioctl(handle, set_flags, struct.pack("16sH22x", b"lo", up))


def host_at(port: int) -> str:
    return HOSTS.get(port, HOST)


def ask(port: int, method: str, path: str, body: object = None, token: str = "", timeout: float = 2) -> Any:
    """A server's answer to an HTTP request, both in JSON. None if it fails."""
    connection = http.client.HTTPConnection(host_at(port), port, timeout=timeout)
    try:
        connection.request(method, path, None if body is None else json.dumps(body),
                           {"Authorization": "Bearer " + token} if token else {})
        answer = connection.getresponse()
        return json.loads(answer.read() or "{}") if answer.status < 300 else None
    except (OSError, ValueError, http.client.HTTPException):
        return None
    finally:
        connection.close()


def idle_request(connection: http.client.HTTPConnection, path: str) -> Callable[[], None]:
    def request() -> None:
        connection.request("GET", path)
        connection.getresponse().read()
    return request


def parents():
    """The parent of every process."""
    found = {}
    for entry in os.listdir("/proc"):
        if entry.isdigit():
            try:
                with open(f"/proc/{entry}/stat", encoding="utf8", errors="replace") as stat:
                    found[int(entry)] = int(stat.read().rsplit(")", 1)[1].split()[1])
            except (OSError, IndexError):
                continue  # the process ended meanwhile
    return found


def family(root):
    """A process and all processes that it started, parents first."""
    parent = parents()
    found = [root] if root in parent else []
    for process in found:
        found += [child for child, of in parent.items() if of == process]
    return found


def send(processes, signal_number):
    for process in processes:
        try:
            os.kill(process, signal_number)
        except ProcessLookupError:
            pass


def kill(processes):
    """Kills processes at one moment: frozen ones cannot react to the death of others."""
    send(processes, signal.SIGSTOP)
    send(processes, signal.SIGKILL)


def reap(processes):
    """Waits for the end of processes, which would otherwise stay as zombies."""
    for process in processes:
        try:
            os.waitpid(process, 0)
        except ChildProcessError:
            pass  # not our own child: its parent waits for it


def free_ports(count):
    """Ports below the range from which the system takes ports for outgoing connections."""
    ports = []
    while len(ports) < count:
        port = random.randrange(12000, 32000)
        with socket.socket() as trial:
            try:
                trial.bind((HOST, port))
            except OSError:
                continue
        if port not in GIVEN_PORTS:
            GIVEN_PORTS.append(port)
            ports.append(port)
    return ports


class Log:
    """Reads what all servers print, and notes when each line came."""

    def __init__(self):
        self.lines = []  # (time, server, text)
        self.changed = threading.Condition()
        self.pipes = selectors.DefaultSelector()
        threading.Thread(target=self._read, daemon=True).start()

    def follow(self, server, pipe):
        self.pipes.register(pipe, selectors.EVENT_READ, [server, b""])

    def _read(self):
        raise_priority(0, 2)
        while True:
            for key, _ in self.pipes.select():
                data = os.read(key.fd, 65536)
                at = now()
                *complete, key.data[1] = (key.data[1] + data).split(b"\n")
                if not data:
                    self.pipes.unregister(key.fileobj)
                    key.fileobj.close()
                    complete = [ENDED.encode()]
                with self.changed:
                    self.lines += [(at, key.data[0], line.decode(errors="replace")) for line in complete]
                    self.changed.notify_all()

    def wait_for(self, pattern, since, servers, timeout):
        """The time of the first line of these servers, from index `since` on, that matches. None after the timeout."""
        end = now() + timeout
        with self.changed:
            while True:
                for at, server, text in self.lines[since:]:
                    if server in servers and re.search(pattern, text):
                        return at
                if now() >= end:
                    return None
                self.changed.wait(end - now())


class Delays:
    """Measures how late a thread with the priority of the servers wakes up from a sleep of 1 ms."""

    def __enter__(self):
        self.longest = 0.0
        self.running = True
        self.thread = threading.Thread(target=self._sleep)
        self.thread.start()
        return self

    def _sleep(self):
        raise_priority(0, 1)
        while self.running:
            before = now()
            time.sleep(0.001)
            self.longest = max(self.longest, now() - before - 0.001)

    def __exit__(self, *_):
        self.running = False
        self.thread.join()


class Cluster:
    """A cluster of one system. Each system has a subclass in its own file, which fills in the rest."""

    title = ""  # as people write the system's name
    trials = {"kill": 100, "stop": 100, "freeze": 100}
    delay_limit = 10.0  # ms; a trial does not count if the machine let a process wait for longer
    stages: dict[str, str] = {}  # name: pattern of the log line that another server writes then; the last one is its leadership
    servers = ("n1", "n2", "n3")
    programs: dict[str, str] = {}  # those that Debian lacks, each with its package in conda-forge
    writes = False  # whether it has try_write()
    more_columns: tuple[str, ...] = ()  # the names of the values of after_first_write()
    rest = 1.0  # seconds for which the cluster is healthy before a trial
    shutdown = 30.0  # seconds after a trial until a stopped leader is killed
    period = 1.0  # seconds; the fault comes at a random moment of this period
    timeout = 60.0  # seconds; a trial without a new leader after this time is an error
    thaw_after: float | None = 1.0  # seconds from the new leadership until a frozen leader goes on; None: it is killed instead
    heal_after = 1.0  # seconds from the new leadership until a cut ends
    data_in = "/dev/shm"  # the folder for the servers' data
    network: Network  # only if each server has a machine of its own

    @classmethod
    def download(cls) -> None:
        """Fetches programs, while the measurement still has a way out."""

    def __init__(self):
        self.folder = tempfile.mkdtemp(prefix="conclave-", dir=self.data_in if os.path.isdir(self.data_in) else None)
        self.log = Log()
        self.processes = {}
        self.faults = []  # (time, action, server)

    def prepare(self):
        """Chooses ports, and writes configurations."""

    def choose_ports(self, count: int) -> list[int]:
        return free_ports(count)

    def start(self, server):
        """Starts a server, for the first time or again."""
        raise NotImplementedError

    def leader(self):
        """The name of the leader if the whole cluster is healthy, else None."""
        raise NotImplementedError

    def try_write(self, server: str) -> bool:
        """Writes to the new leader, and waits until a majority has the value. False if the server refuses."""
        raise NotImplementedError

    def name_in_log(self, server: str) -> str:
        """What OLD stands for in the pattern of a stage, if this server is the old leader."""
        return server

    def work(self, leader: str, seconds: float) -> None:
        """Lets time pass. If there is a client, it writes every 100 ms."""
        end = now() + seconds
        while now() < end:
            if self.writes:
                self.try_write(leader)
            time.sleep(max(0, min(0.1, end - now())))

    def first_write(self, server: str) -> float:
        end = now() + self.timeout
        while not self.try_write(server):
            if now() > end:
                raise TimeoutError(f"the new leader took no write within {self.timeout} s")
            time.sleep(0.01)
        return now()

    def after_first_write(self, server: str, begin: float) -> list[float]:
        """Goes on measuring at the new leader while the fault lasts. `begin` is the time of the fault."""
        return []

    def connect(self):
        """Connects to a server, and returns a function that sends one idle request and waits for the answer."""
        raise NotImplementedError

    def round_trips(self, count):
        """The times of idle requests to one server, in milliseconds."""
        request = self.connect()
        times = []
        for _ in range(count):
            time.sleep(0.01)
            begin = now()
            request()
            times.append((now() - begin) * 1000)
        return times

    def launch(self, server, command, **options):
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                   stderr=subprocess.STDOUT, cwd=self.folder, start_new_session=True, **options)
        self.processes[server] = process
        self.log.follow(server, process.stdout)

    def family(self, server):
        """The processes of a server. A process that is not ours has got the number of one that ended."""
        own = family(os.getpid())
        return [process for process in family(self.processes[server].pid) if process in own]

    def path(self, *names):
        return os.path.join(self.folder, *names)

    def write(self, name, text):
        with open(self.path(name), "w", encoding="utf8") as file:
            file.write(text)
        return self.path(name)

    def prefer_servers(self):
        """Gives all running servers priority. Those that start have none, because starting is a lot of work."""
        for process in family(os.getpid())[1:]:
            try:
                threads = os.listdir(f"/proc/{process}/task")
            except FileNotFoundError:
                continue
            for thread in threads:
                raise_priority(int(thread), 1, inherited=True)
        for process in self.processes.values():
            set_session_priority(process.pid, 0)

    def wait_until_calm(self, timeout=180):
        """Waits until the cluster has had the same leader for a while, and returns its name."""
        end = now() + timeout
        leader, since = None, now()
        while leader is None or now() - since < self.rest:
            if now() > end:
                raise TimeoutError(f"the cluster was not healthy within {timeout} s")
            time.sleep(0.1 * self.rest)
            current = self.leader()
            if current != leader:
                leader, since = current, now()
        return leader

    def wait_for_end(self, server, timeout=30):
        try:
            self.processes[server].wait(timeout)
        except subprocess.TimeoutExpired:
            kill(self.family(server))

    def trial(self, action):
        """One trial. In milliseconds: the longest delay by the machine, the leader's end, each stage, a write. Then `more_columns`."""
        leader = self.wait_until_calm()
        others = set(self.processes) - {leader}
        self.prefer_servers()
        self.work(leader, random.uniform(0, self.period))
        processes = self.family(leader)
        since = len(self.log.lines)
        with Delays() as delays:
            begin = now()
            if action == "kill":
                kill(processes)
            elif action == "stop":
                os.kill(self.processes[leader].pid, signal.SIGTERM)
            elif action == CUT:
                self.network.cut(leader)
                begin = now()  # nft needs some milliseconds to start
            else:
                send(processes, signal.SIGSTOP)
            *_, last = self.stages.values()
            if self.log.wait_for(last, since, others, self.timeout) is None:
                raise TimeoutError(f"no new leader within {self.timeout} s after: {action} {leader}")
            times = [self.log.wait_for(pattern.replace("OLD", self.name_in_log(leader)), since, others, 0)
                     for pattern in self.stages.values()]
            more = []
            if self.writes:
                successor = next(new for new in others if self.log.wait_for(last, since, {new}, 0))
                times.append(self.first_write(successor))
                more = self.after_first_write(successor, begin)
        self.faults.append((begin, action, leader))
        ended = self.heal() if action == CUT else self.restore(leader, action == "freeze", processes, since)
        return [delays.longest * 1000] + [at and (at - begin) * 1000 for at in [ended, *times]] + more

    def heal(self):
        time.sleep(self.heal_after)
        self.network.heal()

    def restore(self, leader, is_frozen, processes, since):
        """Makes the cluster complete again. Returns when the old leader has ended by itself or by a kill, or None."""
        if is_frozen and self.thaw_after is not None:
            time.sleep(self.thaw_after)
            send(processes, signal.SIGCONT)
            return None
        if is_frozen:
            kill(processes)
        self.wait_for_end(leader, self.shutdown)
        reap(processes)
        ended = self.log.wait_for(re.escape(ENDED), since, {leader}, 1)
        self.start(leader)
        return None if is_frozen else ended

    def save_logs(self, folder: str) -> None:
        """Appends what each server has printed to SERVER.log, and the faults to faults.csv."""
        os.makedirs(folder, exist_ok=True)
        for server in self.processes:
            with open(os.path.join(folder, server + ".log"), "a", encoding="utf8") as file:
                file.writelines(text + "\n" for _, writer, text in self.log.lines if writer == server and text != ENDED)
        for at, action, server in self.faults:
            moment = datetime.fromtimestamp(time.time() - now() + at, timezone.utc)
            append(os.path.join(folder, "faults.csv"), [moment.isoformat(timespec="milliseconds"), action, server])

    def close(self):
        """Ends every process that this program started, and deletes the data."""
        while len(rest := family(os.getpid())) > 1:
            send(rest[1:], signal.SIGKILL)
            reap(rest[1:])
        shutil.rmtree(self.folder, ignore_errors=True)


def missing_programs(cluster_class: type[Cluster]) -> str | None:
    """A sentence about the programs that are not in PATH, if there are any."""
    missing = {name: package for name, package in cluster_class.programs.items() if not shutil.which(name)}
    if not missing:
        return None
    return (f"PATH has no {' and no '.join(missing)}. Run `micromamba create -p FOLDER -c conda-forge "
            f"{' '.join(sorted(set(missing.values())))}`, and add FOLDER/bin to PATH.")


def read_trials(file):
    """The trials of a results file, with numbers instead of texts."""
    if not os.path.exists(file):
        return []
    with open(file, encoding="utf8", newline="") as lines:
        return [{key: value if key == "action" else float(value or "nan") for key, value in row.items()}
                for row in csv.DictReader(lines)]


def undisturbed(trials, delay_limit):
    """The trials in which the machine was calm enough."""
    return [trial for trial in trials if trial["delay"] <= delay_limit]


def next_action(trials, wanted):
    """The action with the smallest share of its trials done, or None if all are done."""
    done = {action: sum(trial["action"] == action for trial in trials) for action in wanted}
    left = [action for action in wanted if done[action] < wanted[action]]
    return min(left, key=lambda action: done[action] / wanted[action]) if left else None


def measure(cluster_class, file, wanted=None, logs=None):
    """Does the trials that a results file lacks, and appends a line for each. `logs` is a folder for the servers' logs."""
    wanted = wanted or cluster_class.trials

    def action_to_do():
        trials = read_trials(file)
        action = next_action(undisturbed(trials, cluster_class.delay_limit), wanted)
        if action and len(trials) >= 5 * sum(wanted.values()):
            raise OSError("the machine is too busy: most trials were disturbed")
        return action

    if not os.path.exists(file):
        append(file, ["action", "delay", "ended", *cluster_class.stages, *["write"] * cluster_class.writes, *cluster_class.more_columns])
    failures = 0
    while action_to_do():
        cluster = cluster_class()
        try:
            cluster.prepare()
            for server in cluster.servers:
                cluster.start(server)
            while action := action_to_do():
                append(file, [action, *cluster.trial(action)])
                failures = 0
        except TimeoutError as error:  # the next round starts a new cluster
            failures += 1
            print(f"{cluster_class.__name__}: {error}", file=sys.stderr)
            if failures == 3:
                raise
        finally:
            cluster.close()
            if logs:
                cluster.save_logs(logs)


def measure_latency(cluster_class, count=100):
    """How long a message of an idle cluster takes, as a range for scenarios: from the 10th to the 90th percentile."""
    cluster = cluster_class()
    try:
        cluster.prepare()
        for server in cluster.servers:
            cluster.start(server)
        cluster.wait_until_calm()
        cluster.prefer_servers()
        one_way = [time / 2 for time in cluster.round_trips(count)]
    finally:
        cluster.close()
    return "..".join(f"{quantile(one_way, share) * 1000:.0f}us" for share in (0.1, 0.9))


def append(file, values):
    """Adds one line to a results file."""
    text = ",".join(f"{value:.1f}" if isinstance(value, float) else value or "" for value in values)
    with open(file, "a", encoding="utf8") as lines:
        lines.write(text + "\n")


def interrupt_on_signals() -> None:
    """The first signal ends the program. Further ones must not disturb it while it cleans up."""
    signals = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)

    def stop(*_: object) -> None:
        for number in signals:
            signal.signal(number, signal.SIG_IGN)
        raise KeyboardInterrupt

    for number in signals:
        signal.signal(number, stop)


def adopt_orphans():
    """Makes this process the parent of every process whose parent ends, so that `close` finds it."""
    set_child_subreaper = 36
    ctypes.CDLL(None).prctl(set_child_subreaper, 1, 0, 0, 0)
    threading.Thread(target=bury_orphans, daemon=True).start()


def bury_orphans():
    """Patroni waits until PostgreSQL has vanished, so somebody must take note of its end, as init does."""
    while True:
        time.sleep(0.02)
        try:
            ended = os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOHANG | os.WNOWAIT)
            if ended and os.getsid(ended.si_pid) != os.getsid(0):  # commands of our own session are waited for
                os.waitpid(ended.si_pid, os.WNOHANG)
        except (ChildProcessError, ProcessLookupError):
            pass
