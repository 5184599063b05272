"""without_conclave.py FOLDER: shows two bugs of results/bugs.md with real processes and sockets on loopback.

FOLDER has the programs of analysis/program/go/servers/locks, built with a plain `go build`.
"""
import asyncio
import contextlib
import socket
import sys
from collections.abc import AsyncIterator, Awaitable, Callable

Gate = Callable[[bytes], Awaitable[None]]  # returns when a request may pass


@contextlib.asynccontextmanager
async def started(name: str, *arguments: str) -> AsyncIterator[asyncio.StreamReader]:
    process = await asyncio.create_subprocess_exec(f"{sys.argv[1]}/{name}", *arguments, stderr=asyncio.subprocess.PIPE)
    assert process.stderr is not None
    try:
        yield process.stderr
    finally:
        process.kill()
        await process.wait()


async def next_line(output: asyncio.StreamReader) -> tuple[float, str]:
    """The worker's next line about the lock, with the time of day that it has printed."""
    while True:
        time, _, text = (await asyncio.wait_for(output.readline(), 60)).decode().strip().partition(" ")
        if text in ("I hold the lock", "the lock has run out", "my work is done"):
            return sum(float(part) * unit for part, unit in zip(time.split(":"), (3600, 60, 1))), text


async def connect(port: int) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    for _ in range(100):
        with contextlib.suppress(ConnectionRefusedError):
            return await asyncio.open_connection("127.0.0.1", port)
        await asyncio.sleep(0.1)
    raise TimeoutError("Redis does not start")


async def proxy(port: int, gate: Gate) -> int:
    async def copy(source: asyncio.StreamReader, target: asyncio.StreamWriter, gated: bool) -> None:
        with contextlib.suppress(OSError, asyncio.CancelledError):
            while data := await source.read(65536):
                if gated:
                    await gate(data)
                target.write(data)
            target.write_eof()

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        replies, requests = await connect(port)
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.gather(copy(reader, requests, True), copy(replies, writer, False))

    return int((await asyncio.start_server(serve, "127.0.0.1", 0)).sockets[0].getsockname()[1])


async def overlap(library: str) -> float:
    """The seconds in which two workers hold the lock. The first one reaches Redis through a proxy."""
    holds, scripts = asyncio.Event(), 0

    async def gate(request: bytes) -> None:
        nonlocal scripts
        scripts += b"evalsha" in request
        if library == "rueidislock" and holds.is_set():
            await asyncio.Event().wait()  # the cut
        if library != "rueidislock" and b"evalsha" in request and scripts == 2:
            await holds.wait()  # one release is late; the first has loaded the script

    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    async with started("redis", f"127.0.0.1:{port}"):
        replies, requests = await connect(port)
        requests.write(b"*5\r\n$3\r\nSET\r\n$6\r\nleader\r\n$5\r\nother\r\n$2\r\nEX\r\n$1\r\n2\r\n")  # the first tries fail
        await replies.readline()
        async with started("worker", library, f"127.0.0.1:{await proxy(port, gate)}") as first:
            await next_line(first)
            holds.set()
            async with started("worker", library, f"127.0.0.1:{port}") as second:
                (ended, _), (began, _) = await asyncio.gather(next_line(first), next_line(second))
    return max(0, ended - began)


async def main() -> None:
    libraries = {"rueidislock": True, "redsync": True, "redsync_one_try": False}
    for library, seconds in zip(libraries, await asyncio.gather(*map(overlap, libraries))):
        print(f"{library}: two holders for {seconds:.1f} s")
        assert (seconds > 1) == libraries[library]


asyncio.run(main())
