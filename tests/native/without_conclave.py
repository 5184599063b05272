"""without_conclave.py: shows three bugs of results/bugs.md with real processes and sockets on loopback.

It needs Debian 12's PySyncObj, and the packages that raftos.yaml and pyraft.yaml name.
"""

import asyncio
import contextlib
import os
import pathlib
import socket
import sys
import tempfile
from asyncio.subprocess import Process
from typing import AsyncIterator, Iterable

SERVERS = pathlib.Path(__file__).resolve().parents[2] / "analysis/program/servers"
HOSTS = [f"127.{os.getpid() % 250 + 1}.71.{number}" for number in range(1, 5)]


@contextlib.asynccontextmanager
async def started(program: str, members: Iterable[tuple[str, str]]) -> AsyncIterator[list[Process]]:
    """Runs the program with each pair of arguments, and kills it at the end."""
    processes = []
    try:
        for me, others in members:
            os.makedirs(folder := f"{program}-{me}", exist_ok=True)
            processes.append(await asyncio.create_subprocess_exec(
                sys.executable, "-uB", SERVERS / program, me, others, cwd=folder,
                stdout=asyncio.subprocess.PIPE, stderr=asyncio.subprocess.DEVNULL,
                env={"PYTHONPATH": str(SERVERS / "packages")}))
        yield processes
    finally:
        for process in processes:
            process.kill()
            await process.wait()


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


async def pysyncobj() -> None:
    cluster = [f"{host}:4321" for host in HOSTS[:3]]
    async with started("syncobj.py", with_peers(cluster, cluster)) as all_three:
        assert (old := await first_leader(all_three))
        await asyncio.sleep(1)
    async with started("syncobj.py", with_peers(cluster[: old[0]] + cluster[old[0] + 1 :], cluster)) as followers:
        assert (new := await first_leader(followers))
    print(f"PySyncObj: one node leads term {old[1]}, and after a restart, another one leads term {new[1]}")


with tempfile.TemporaryDirectory() as work:
    os.chdir(work)
    for check in raftos, pyraft, pysyncobj:
        asyncio.run(check())
