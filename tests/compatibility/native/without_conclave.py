"""without_conclave.py [raftos|pyraft|pysyncobj|liferaft|saferedis|redlock|redis_semaphore|zookeeper…]:
shows bugs of results/bugs.md with real processes and sockets on loopback.

It needs Debian 12's PySyncObj, ZooKeeper, kazoo and strace, and what the server files of the other libraries name.
"""

import asyncio
import contextlib
import os
import pathlib
import socket
import sys
import tempfile
from asyncio.subprocess import DEVNULL, PIPE, Process
from collections.abc import AsyncIterator, Iterable
from typing import AsyncContextManager

SERVERS = pathlib.Path(__file__).resolve().parents[3] / "analysis/program/servers"
HOSTS = [f"127.{os.getpid() % 250 + 1}.71.{number}" for number in range(1, 5)]


@contextlib.asynccontextmanager
async def running(commands: Iterable[list[str]]) -> AsyncIterator[list[Process]]:
    """Each command has a folder of its own, which it keeps at its next start."""
    processes = []
    packages = {"PYTHONPATH": f"{SERVERS}/packages", "NODE_PATH": f"{SERVERS}/packages/node_modules"}
    try:
        for command in commands:
            os.makedirs(folder := str(hash(tuple(command))), exist_ok=True)
            processes.append(await asyncio.create_subprocess_exec(
                *command, cwd=folder, env=os.environ | packages, stdout=PIPE, stderr=DEVNULL))
        yield processes
    finally:
        for process in processes:
            with contextlib.suppress(ProcessLookupError):
                process.kill()
            await process.wait()


def started(program: str, members: Iterable[tuple[str, str]]) -> AsyncContextManager[list[Process]]:
    interpreter = ["node"] if program.endswith(".js") else [sys.executable, "-uB"]
    return running([*interpreter, f"{SERVERS}/{program}", *arguments] for arguments in members)


async def first_leader(processes: list[Process]) -> tuple[int, int] | None:
    """The place and the term of the first process that leads within 30 s."""
    async def leads(place: int) -> tuple[int, int]:
        output = processes[place].stdout
        assert output is not None
        async for line in output:
            if line.startswith(b"leader in term"):
                return place, int(line.split()[-1])
        raise RuntimeError("a member has ended")

    tasks = [asyncio.create_task(leads(place)) for place in range(len(processes))]
    done, waiting = await asyncio.wait(tasks, timeout=30, return_when=asyncio.FIRST_COMPLETED)
    for task in waiting:
        task.cancel()
    return done.pop().result() if done else None


def with_peers(members: list[str], cluster: list[str]) -> list[tuple[str, str]]:
    return [(me, ",".join(other for other in cluster if other != me)) for me in members]


async def raftos() -> None:
    cluster = [f"{host}:8000" for host in HOSTS]
    with socket.socket(type=socket.SOCK_DGRAM) as third, socket.socket(type=socket.SOCK_DGRAM) as fourth:
        third.bind((HOSTS[2], 8000))  # these two never answer
        fourth.bind((HOSTS[3], 8000))
        async with started("raftos_member.py", with_peers(cluster[:2], cluster)) as half:
            assert await first_leader(half)
    print("raftos: two of four nodes elect a leader")


async def pyraft() -> None:
    cluster = ",".join(f"n{i}={host}:5010" for i, host in enumerate(HOSTS[:3]))
    with socket.socket() as third:
        third.bind((HOSTS[2], 5011))
        async with started("pyraft_member.py", [("n0", cluster), ("n1", cluster)]) as two:
            assert await first_leader(two)
        third.listen(0)  # once its queue is full, the kernel drops each SYN
        with socket.create_connection(third.getsockname()):
            async with started("pyraft_member.py", [("n0", cluster), ("n1", cluster)]) as two:
                assert await first_leader(two) is None
    print("pyraft: two of three nodes elect a leader if the third refuses, but not within 30 s if it is silent")


async def forgets_term(name: str, program: str, cluster: list[str]) -> None:
    async with started(program, with_peers(cluster, cluster)) as all_three:
        assert (old := await first_leader(all_three))
        await asyncio.sleep(1)
    async with started(program, with_peers(cluster[: old[0]] + cluster[old[0] + 1 :], cluster)) as followers:
        assert (new := await first_leader(followers))
    print(f"{name}: one node leads term {old[1]}, and after a restart, another one leads term {new[1]}")


async def pysyncobj() -> None:
    await forgets_term("PySyncObj", "syncobj.py", [f"{host}:4321" for host in HOSTS[:3]])


async def liferaft() -> None:
    await forgets_term("liferaft", "liferaft_member.js", HOSTS[:3])


async def is_not_told(name: str, member: list[str], leads: bytes) -> None:
    is_partitioned = False

    async def copy(source: asyncio.StreamReader, target: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError, asyncio.CancelledError):
            while data := await source.read(65536):
                if not is_partitioned:
                    target.write(data)

    async def proxy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        replies, requests = await asyncio.open_connection(HOSTS[0], 6379)
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.gather(copy(reader, requests), copy(replies, writer))

    async def next_line(process: Process, seconds: float = 60) -> bytes:
        assert process.stdout is not None
        return await asyncio.wait_for(process.stdout.readline(), seconds)

    async with running([["redis-server", "--bind", HOSTS[0], "--protected-mode", "no"]]) as [redis]:
        while b"Ready to accept" not in (line := await next_line(redis)):
            assert line
        async with await asyncio.start_server(proxy, HOSTS[1], 6379), running([member + [HOSTS[1]]]) as [first]:
            assert await next_line(first) == leads
            is_partitioned = True
            async with running([member + [HOSTS[0]]]) as [second]:
                assert await next_line(second) == leads
                with contextlib.suppress(TimeoutError):
                    raise AssertionError(await next_line(first, 10))
    print(f"{name}: 10 s after the second election, the first leader has not been told")


async def saferedis() -> None:
    await is_not_told("safe-redis-leader", ["node", f"{SERVERS}/saferedis_member.js"], b"elected\n")


async def redlock() -> None:
    await is_not_told("redlock", ["node", f"{SERVERS}/redlock_member.js", "redlock"], b"locked\n")


async def redis_semaphore() -> None:
    await is_not_told("redis-semaphore", ["node", f"{SERVERS}/redlock_member.js", "redis_semaphore"], b"locked\n")


def zookeeper_command(number: int) -> list[str]:
    folder = pathlib.Path(f"zookeeper{number}").resolve()
    folder.mkdir()
    (folder / "myid").write_text(str(number))
    servers = "".join(f"server.{place}={host}:2888:3888;{host}:2181\n" for place, host in enumerate(HOSTS[:3]))
    (folder / "zoo.cfg").write_text(
        f"tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir={folder}\nadmin.enableServer=false\n{servers}")
    return ["java", f"-Dorg.slf4j.simpleLogger.logFile={folder}/log", "-cp",
            "/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar",
            "org.apache.zookeeper.server.quorum.QuorumPeerMain", f"{folder}/zoo.cfg"]


async def zookeeper() -> None:
    late, *others = map(zookeeper_command, range(3))
    epoch = pathlib.Path("zookeeper0/version-2/currentEpoch.tmp").resolve()
    writes = f"from kazoo.client import KazooClient as K; k = K('{HOSTS[1]}'); k.start(120); k.create('/key'); k.stop()"
    async with running([late]):  # its first start writes epoch 0
        for _ in range(600):
            if not epoch.with_name("acceptedEpoch").exists():
                await asyncio.sleep(0.1)
    async with running(others):
        async with running([[sys.executable, "-c", writes]]) as [client]:
            assert await client.wait() == 0
        kills = ["strace", "-Df", "-P", str(epoch), "-e", "trace=write", "-e", "inject=write:signal=KILL"]
        async with running([kills + late]) as [joins]:
            await asyncio.wait_for(joins.wait(), 120)
        assert epoch.read_text() == ""
        for _ in range(2):
            async with running([late]) as [restarted]:
                assert await asyncio.wait_for(restarted.wait(), 60) == 1
            assert f"Found null in {epoch}" in pathlib.Path("zookeeper0/log").read_text()
    print("ZooKeeper: after SIGKILL at its write of currentEpoch.tmp, a follower cannot start again")


with tempfile.TemporaryDirectory() as work:
    os.chdir(work)
    for check in raftos, pyraft, pysyncobj, liferaft, saferedis, redlock, redis_semaphore, zookeeper:
        if check.__name__ in sys.argv[1:] or len(sys.argv) == 1:
            asyncio.run(check())
