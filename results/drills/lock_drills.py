"""Applications that elect with a lock: a new timeout for their clients, and persistence for Redis."""
import json
import os
import signal
import time

from change import Change, Remedy
from core import HOST
from drill import PATIENCE, Trial, drill, eventually, kill, require, stop
from locks.stores import SERVER, Consul, Etcd, Postgres, Redis, Store

START_UP = 2.0  # seconds for a new client to ask for its lock


class ConsulOverHttp(Consul):
    """`consul lock` has no option for the TTL."""
    client = Store.client


class Client:
    def __init__(self, store: Store, lock: int, ttl: int) -> None:
        self.store, self.name = store, f"client{len(store.processes)}"
        store.ttl = ttl
        store.launch(self.name, store.client(lock))
        self.process = store.processes[self.name]

    def gets_lock(self, within: float = PATIENCE) -> bool:
        return self.store.log.wait_for(self.store.holds, 0, {self.name}, within) is not None

    def is_running(self) -> bool:
        return self.process.poll() is None

    def is_waiting(self) -> bool:
        return self.is_running() and not self.gets_lock(within=0)


def start_holder(store: Store, lock: int, ttl: int) -> Client:
    holder = Client(store, lock, ttl)
    require(holder.gets_lock(), "a client does not get a free lock")
    return holder


def propose(trial: Trial, setting: str, settings: dict[str, int], stall: int) -> Change:
    scenario = {"duration": "1m", "system": trial.system, "cluster": {"nodes": 2}, trial.system: settings}
    change = Change(trial, setting, trial.cluster.write("review.yaml", json.dumps(scenario)), f"--ride-out={stall}s")
    change.says("in the program")
    return change


def roll_out(store: Store, old: int, new: int, stall: int) -> None:
    """Replaces the clients of one lock. Two more locks show that only the holder's own TTL decides about a stall."""
    print(f"TTL: from {old} s to {new} s", flush=True)
    holder, waiter = start_holder(store, 0, old), Client(store, 0, old)
    old_holder, new_waiter = start_holder(store, 1, old), Client(store, 1, new)
    new_holder, old_waiter = start_holder(store, 2, new), Client(store, 2, old)
    time.sleep(START_UP)
    require(all(client.is_waiting() for client in (waiter, new_waiter, old_waiter)), "a client does not wait for a held lock")

    stop(store, waiter.name)
    waiter = Client(store, 0, new)
    for stalled in (old_holder, new_holder):
        stalled.process.send_signal(signal.SIGSTOP)
    time.sleep(stall)
    require(holder.is_running() and waiter.is_waiting(), "a new client has disturbed the old holder")
    require(new_waiter.gets_lock(within=0), f"the old TTL survives a stall of {stall} s")
    require(old_waiter.is_waiting(), f"the new TTL does not survive a stall of {stall} s")

    stop(store, holder.name)
    require(waiter.gets_lock(within=stall), "the new client does not take over")
    replacement = Client(store, 0, new)
    time.sleep(START_UP)
    require(waiter.is_running() and replacement.is_waiting(), "the last client has disturbed the new holder")


@drill("etcd_lock", "rollout", "`TTL` in the program; restarts", Etcd)
def etcd_lock_rollout(trial: Trial, store: Etcd) -> None:
    old, stall = 5, 8
    roll_out(store, old, int(propose(trial, "TTL", {"TTL": old}, stall).value), stall)


@drill("consul_lock", "rollout", "`SessionTTL` in the program; restarts", ConsulOverHttp)
def consul_lock_rollout(trial: Trial, store: ConsulOverHttp) -> None:
    old, stall = 10, 38  # a successor needs up to twice the TTL, and the lock delay of 15 s
    roll_out(store, old, int(propose(trial, "SessionTTL", {"SessionTTL": old}, stall).value), stall)


@drill("postgres_lock", "rollout", "`idle_session_timeout` in the program; restarts", Postgres)
def postgres_lock_rollout(trial: Trial, store: Postgres) -> None:
    old, stall = 6, 8
    change = propose(trial, "idle_session_timeout", {"idle_session_timeout": 1000 * old, "check_interval": old // 3}, stall)
    roll_out(store, old, int(change.value) // 1000, stall)


@drill("redis_lock", "rollout", "`timeout` in the program; restarts", Redis)
def redis_lock_rollout(trial: Trial, store: Redis) -> None:
    old, stall = 5, 8
    roll_out(store, old, int(propose(trial, "timeout", {"timeout": old}, stall).value), stall)


def restart(store: Store) -> None:
    kill(store, SERVER)
    since = len(store.log.lines)
    store.start(SERVER)
    require(store.log.wait_for(store.ready, since, {SERVER}, PATIENCE), "the server does not come back")


class RedisWithSnapshots(Redis):
    """It has the default persistence, and keeps its redis.conf."""

    def start(self, server: str) -> None:
        if server not in self.processes:
            self.write("redis.conf", f"bind {HOST}\nport {self.port}\n")
        self.launch(server, ["redis-server", self.path("redis.conf")])

    def keep_settings(self, how: Remedy, rewritten: str) -> None:
        """`rewritten` is the answer to CONFIG REWRITE."""
        require(rewritten == "OK", "Redis cannot write its file")


class RedisWithFlags(RedisWithSnapshots):
    flags: tuple[str, ...] = ()

    def start(self, server: str) -> None:
        self.launch(server, ["redis-server", "--bind", HOST, "--port", str(self.port), *self.flags])

    def keep_settings(self, how: Remedy, rewritten: str) -> None:
        require(rewritten != "OK", "Redis has a file")
        how.says("if flags or a read-only file configure Redis, put both settings there instead")
        self.flags = ("--appendonly", "yes", "--appendfsync", "always")


class RedisWithReadOnlyFile(RedisWithSnapshots):
    """It sees the file through a read-only mount, as in a container."""

    def start(self, server: str) -> None:
        if server not in self.processes:
            os.mkdir(self.path("etc"))
            self.write("etc/redis.conf", f"bind {HOST}\nport {self.port}\n")
        self.launch(server, ["unshare", "--mount", "sh", "-c", "mount --bind -o ro etc etc && exec redis-server etc/redis.conf"])

    def keep_settings(self, how: Remedy, rewritten: str) -> None:
        require(rewritten != "OK", "Redis can write its file")
        how.says("if flags or a read-only file configure Redis, put both settings there instead")
        self.write("etc/redis.conf", f"bind {HOST}\nport {self.port}\nappendonly yes\nappendfsync always\n")


@drill("redis_lock", "rollout", "`appendonly` and `appendfsync` by commands; a restart", RedisWithSnapshots)
def persistence_rollout(trial: Trial, store: RedisWithSnapshots) -> None:
    ttl = 600  # no lock expires during the drill
    how = Remedy(trial, "redis_lock.stored_as")

    def redis(command: str) -> str:
        return trial.do(f"redis-cli -p {store.port} {command}").strip()

    def run(command: str) -> str:
        return redis(how.quotes(command))

    redis("MSET " + " ".join(f"key{number} first" for number in range(50)))
    redis("SAVE")
    start_holder(store, 0, ttl)
    restart(store)
    require(Client(store, 0, ttl).gets_lock(), "a lock survives a crash without the append-only file")

    holder, token = start_holder(store, 1, ttl), int(redis("INCR token"))
    owner, keys = redis("GET lock1"), redis("DBSIZE")
    require([run("CONFIG SET appendonly yes"), run("CONFIG SET appendfsync always")] == ["OK"] * 2, "Redis refuses a setting")
    states = {how.quotes(state) for state in ("aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0", "aof_last_bgrewrite_status:ok")}
    eventually(lambda: states <= set(run("INFO persistence").split()), "the append-only file is complete")
    store.keep_settings(how, run("CONFIG REWRITE"))

    restart(store)
    require(redis("CONFIG GET appendfsync").split()[-1] == "always", "the restart has lost the setting")
    require(redis("DBSIZE") == keys and redis("GET key49") == "first", "the restart has lost keys")
    require(int(redis("INCR token")) > token, "a fencing token is issued twice")
    rival = Client(store, 1, ttl)
    time.sleep(START_UP)
    require(rival.is_waiting(), "the restart has lost the lock")
    require(redis("GET lock1") == owner, "the lock has another owner")
    stop(store, holder.name)
    require(rival.gets_lock(), "the holder cannot release its lock after the restart")
    trial.data = "50 keys, the fencing counter, the lock and its owner"


@drill("redis_lock", "rollout", "`appendonly` and `appendfsync` by commands and flags; a restart", RedisWithFlags)
def persistence_by_flags(trial: Trial, store: RedisWithFlags) -> None:
    persistence_rollout(trial, store)


@drill("redis_lock", "rollout", "`appendonly` and `appendfsync` by commands and a read-only file; a restart", RedisWithReadOnlyFile)
def persistence_by_file(trial: Trial, store: RedisWithReadOnlyFile) -> None:
    persistence_rollout(trial, store)
